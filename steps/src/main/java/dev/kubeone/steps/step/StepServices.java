package dev.kubeone.steps.step;

import dev.kubeone.hosts.Hosts;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.BackupStore;

/** The services that a worker provides to its steps. */
public record StepServices(
        Hosts hosts, ClusterApis apis, BackupStore backups, Secrets secrets, WebProbe web, Components components) {}
