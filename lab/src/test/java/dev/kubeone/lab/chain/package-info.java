/** The nightly chains and their scenarios. Each chain installs one cluster and runs its scenarios on it in order. */
package dev.kubeone.lab.chain;
