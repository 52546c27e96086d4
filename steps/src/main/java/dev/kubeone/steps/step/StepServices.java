package dev.kubeone.steps.step;

import dev.kubeone.hosts.Hosts;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.SnapshotStore;

/**
 * What a worker lends to the steps that it runs.
 *
 * @param hosts sessions with hosts
 * @param apis the APIs of clusters
 * @param snapshots where snapshots of etcd are kept
 * @param secrets resolves references at the moment of use
 * @param web asks URLs
 * @param components makes the objects of all that runs beside Kubernetes
 */
public record StepServices(
        Hosts hosts, ClusterApis apis, SnapshotStore snapshots, Secrets secrets, WebProbe web, Components components) {}
