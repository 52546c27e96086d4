package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.storage.StorageCheck;
import dev.kubeone.steps.os.HostFiles;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.proxy.HostProxy;
import java.util.ArrayList;
import java.util.List;

/** Finds the cluster state that remains on a host. */
final class Leftovers {
    private static final List<String> OURS =
            List.of(HostFiles.MODULES, HostFiles.SYSCTL, HostFiles.JOURNALD, HostProxy.PATH, HostFiles.LEDGER);

    private Leftovers() {}

    /** Returns the reasons to reset the host, or none if it is clean. An unreachable host always needs a reset. */
    static List<Difference> of(ClusterView view, HostView host) {
        var facts = host.facts();
        if (!facts.reachable()) {
            return because(facts.whyUnobserved() + "; its state is unknown");
        }
        var cluster = facts.cluster();
        if (cluster.any()) {
            return because(
                    cluster.complete() ? "the host is a member of the cluster" : "the host has a partial installation");
        }
        if (!cluster.owner().isEmpty()) {
            return because("the host was prepared for the cluster");
        }
        var left = new ArrayList<>(present(OURS, facts));
        StorageCheck.STORAGE.of(host).leftovers().forEach(path -> left.add(Difference.unwanted(path)));
        if (view.options(RunKind.ResetOptions.class).removeBinaries()) {
            left.addAll(binaries(host));
        }
        return left;
    }

    /** The repository file identifies a managed containerd. The package and its hold may be user-managed. */
    private static List<Difference> binaries(HostView host) {
        var software = host.facts().software();
        if (!software.kubelet().isEmpty()
                || !software.kubeadm().isEmpty()
                || !software.kubectl().isEmpty()) {
            return because("Kubernetes binaries are installed");
        }
        return host.supported() ? present(repositories(host), host.facts()) : List.of();
    }

    private static List<String> repositories(HostView host) {
        return host.family().packages().stream()
                .flatMap(packages -> packages.repositories().paths())
                .toList();
    }

    private static List<Difference> present(List<String> files, HostFacts facts) {
        return files.stream()
                .filter(facts.files()::containsKey)
                .map(Difference::unwanted)
                .toList();
    }

    private static List<Difference> because(String sentence) {
        return List.of(Difference.because(sentence));
    }
}
