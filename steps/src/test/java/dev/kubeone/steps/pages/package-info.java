/** Tests the contributor guides in docs/ by following their instructions in scratch copies. */
package dev.kubeone.steps.pages;
