package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.workflows.trust.WorkflowTypes;

/** Fetches admin kubeconfigs, encrypted with a key that exists only in this process. */
public record Kubeconfigs(Server server) {
    private static final String FIND = "find the cluster";

    /** Returns the last manifest that ran under this name, {@linkplain #reaching reaching} the cluster. */
    public KubeOneCluster manifestOf(String cluster) {
        var found = lookUp(cluster, LookupRequest.Extent.MANIFEST);
        return found.known().reaching(last(cluster, found).manifest());
    }

    /** Adds the control planes on which the cluster last ran, if the manifest has none of them. */
    public KubeOneCluster reaching(KubeOneCluster manifest) {
        return lookUp(server.at(manifest.site()), manifest.name(), LookupRequest.Extent.HOSTS)
                .known()
                .reaching(manifest);
    }

    /** Returns the last request that ran under this name. A run that was refused or never approved does not count. */
    public RunRequest requestOf(String cluster) {
        return last(cluster, lookUp(cluster, LookupRequest.Extent.FILES));
    }

    private LookupAnswer lookUp(String cluster, LookupRequest.Extent extent) {
        return lookUp(server.at(new Runs(server).siteOf(cluster)), cluster, extent);
    }

    private static LookupAnswer lookUp(Server site, String cluster, LookupRequest.Extent extent) {
        return WorkerRequest.start(site, WorkflowTypes.LOOKUP, FIND, cluster, new LookupRequest(cluster, extent))
                .result(LookupAnswer.class);
    }

    private static RunRequest last(String cluster, LookupAnswer found) {
        var last = found.last();
        if (last == null || found.known().reset()) {
            throw FailureKind.USAGE.error(
                    FIND,
                    cluster,
                    found.known().reset() ? "the cluster was reset" : "no manifest of that name has run on this worker",
                    "pass the manifest with -m FILE if the command has that flag, or run kubeone-client apply first");
        }
        return last;
    }

    /** Returns the kubeconfig. The plaintext is available only in this process. */
    public byte[] fetch(KubeOneCluster manifest) {
        var key = RecipientKey.generate();
        var request = new KubeconfigRequest(manifest, key.publicKeyset());
        var answer = WorkerRequest.start(
                        server, WorkflowTypes.KUBECONFIG, "fetch the kubeconfig", manifest.name(), request)
                .result(KubeconfigAnswer.class);
        return key.opener().open(answer.sealed(), manifest.name());
    }
}
