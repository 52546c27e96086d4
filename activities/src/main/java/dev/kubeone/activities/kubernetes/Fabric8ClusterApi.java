package dev.kubeone.activities.kubernetes;

import dev.kubeone.activities.kubernetes.addons.Fabric8Releases;
import dev.kubeone.activities.kubernetes.addons.Fabric8Sets;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.activities.kubernetes.cloud.Fabric8ProviderResources;
import dev.kubeone.activities.kubernetes.kubeadm.Fabric8KubeadmAddons;
import dev.kubeone.activities.kubernetes.kubeadm.Fabric8Tokens;
import dev.kubeone.activities.kubernetes.machines.Fabric8Machines;
import dev.kubeone.activities.kubernetes.nodes.Fabric8Drains;
import dev.kubeone.activities.kubernetes.nodes.Fabric8Nodes;
import dev.kubeone.activities.kubernetes.objects.Fabric8Applied;
import dev.kubeone.activities.kubernetes.objects.Fabric8Objects;
import dev.kubeone.activities.kubernetes.pods.Fabric8Jobs;
import dev.kubeone.activities.kubernetes.pods.Fabric8Probes;
import dev.kubeone.activities.kubernetes.workloads.Fabric8CredentialUsers;
import dev.kubeone.activities.kubernetes.workloads.Fabric8Services;
import dev.kubeone.activities.kubernetes.workloads.Fabric8Workloads;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.steps.kubernetes.AppliedRecord;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ClusterObjects;
import dev.kubeone.steps.kubernetes.ControlPlanes;
import dev.kubeone.steps.kubernetes.CredentialUsers;
import dev.kubeone.steps.kubernetes.JoinTokens;
import dev.kubeone.steps.kubernetes.KubeadmAddons;
import dev.kubeone.steps.kubernetes.Nodes;
import dev.kubeone.steps.kubernetes.ObjectSets;
import dev.kubeone.steps.kubernetes.ProviderResources;
import dev.kubeone.steps.kubernetes.Releases;
import dev.kubeone.steps.kubernetes.ServiceQueries;
import dev.kubeone.steps.kubernetes.machines.Machines;
import dev.kubeone.steps.kubernetes.pods.Drains;
import dev.kubeone.steps.kubernetes.pods.GateJobs;
import dev.kubeone.steps.kubernetes.pods.Probes;
import dev.kubeone.steps.kubernetes.pods.Workloads;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Implements {@link ClusterApi} with the Fabric8 client. */
final class Fabric8ClusterApi implements ClusterApi {

    private final ApiConnection connection;
    private final ApiCalls calls;

    /** @param connection an acquired connection; {@link #close()} releases it */
    Fabric8ClusterApi(ApiConnection connection) {
        this.connection = connection;
        this.calls = new ApiCalls(connection);
    }

    @Override
    public ApiFacts facts() {
        return calls.call("observe the cluster", client -> new ApiReading(client).facts());
    }

    @Override
    public String certificateAuthority() {
        var data = connection.client().getConfiguration().getCaCertData();
        return data == null ? "" : new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
    }

    @Override
    public ClusterObjects objects() {
        return new Fabric8Objects(calls);
    }

    @Override
    public ObjectSets sets() {
        return new Fabric8Sets(calls);
    }

    @Override
    public Releases releases() {
        return new Fabric8Releases(calls);
    }

    @Override
    public AppliedRecord applied() {
        return new Fabric8Applied(calls);
    }

    @Override
    public Nodes nodes() {
        return new Fabric8Nodes(calls);
    }

    @Override
    public Drains drains() {
        return new Fabric8Drains(calls);
    }

    @Override
    public ControlPlanes controlPlanes() {
        return new Fabric8ControlPlanes(calls);
    }

    @Override
    public Workloads workloads() {
        return new Fabric8Workloads(calls);
    }

    @Override
    public KubeadmAddons kubeadmAddons() {
        return new Fabric8KubeadmAddons(calls);
    }

    @Override
    public Probes probes() {
        return new Fabric8Probes(calls);
    }

    @Override
    public ServiceQueries services() {
        return new Fabric8Services(calls);
    }

    @Override
    public GateJobs jobs() {
        return new Fabric8Jobs(calls);
    }

    @Override
    public JoinTokens tokens() {
        return new Fabric8Tokens(calls);
    }

    @Override
    public CredentialUsers credentialUsers() {
        return new Fabric8CredentialUsers(calls);
    }

    @Override
    public Machines machines() {
        return new Fabric8Machines(calls);
    }

    @Override
    public ProviderResources providerResources() {
        return new Fabric8ProviderResources(calls);
    }

    @Override
    public void close() {
        connection.release();
    }
}
