package dev.kubeone.simulation;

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
import java.util.stream.Stream;

/** The Kubernetes API of a simulated cluster, backed by a {@link SimulatedApiStore}. */
final class SimulatedClusterApi implements ClusterApi {
    private final SimulatedApiStore store;

    SimulatedClusterApi(SimulatedWorld world, String cluster) {
        this.store = new SimulatedApiStore(world, world.cluster(cluster));
    }

    @Override
    public ApiFacts facts() {
        var facts = store.cluster().facts();
        var nodes = Stream.concat(facts.nodes().stream(), new SimulatedMachines(store).nodes().stream());
        return facts.toBuilder().nodes(nodes.toList()).build();
    }

    @Override
    public String certificateAuthority() {
        return "simulated certificate authority\n";
    }

    @Override
    public ClusterObjects objects() {
        return new SimulatedObjects(store);
    }

    @Override
    public ObjectSets sets() {
        return new SimulatedSets(store);
    }

    @Override
    public Releases releases() {
        return new SimulatedReleases(store);
    }

    @Override
    public AppliedRecord applied() {
        return new SimulatedApplied(store);
    }

    @Override
    public Nodes nodes() {
        return new SimulatedNodes(store);
    }

    @Override
    public Drains drains() {
        return new SimulatedDrains(store);
    }

    @Override
    public ControlPlanes controlPlanes() {
        return new SimulatedControlPlanes(store);
    }

    @Override
    public Workloads workloads() {
        return new SimulatedWorkloads(store);
    }

    @Override
    public KubeadmAddons kubeadmAddons() {
        return new SimulatedKubeadmAddons();
    }

    @Override
    public Probes probes() {
        return new SimulatedProbes(store);
    }

    @Override
    public ServiceQueries services() {
        return new SimulatedServiceQueries(store);
    }

    @Override
    public GateJobs jobs() {
        return new SimulatedJobs(store);
    }

    @Override
    public JoinTokens tokens() {
        return new SimulatedTokens(store);
    }

    @Override
    public CredentialUsers credentialUsers() {
        return new SimulatedCredentialUsers();
    }

    @Override
    public Machines machines() {
        return new SimulatedMachines(store);
    }

    @Override
    public ProviderResources providerResources() {
        return new SimulatedProviderResources();
    }

    @Override
    public void close() {
        // No resources stay open between calls.
    }
}
