package dev.kubeone.simulation;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ApiFactsNodeFactsBuilder;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.simulation.MachinePool.Made;
import dev.kubeone.simulation.MachinePool.Spec;
import dev.kubeone.steps.kubernetes.machines.Machine;
import dev.kubeone.steps.kubernetes.machines.Machine.MachineNode;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.kubernetes.machines.MachineProvisioner;
import dev.kubeone.steps.kubernetes.machines.Machines;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Simulates MachineDeployments and their controller. Cluster faults: {@code machines pool-a} makes the provider fail
 * with the fault's text, {@code join pool-a} stops new machines from joining, and {@code cluster-api} removes that API.
 */
record SimulatedMachines(SimulatedApiStore store) implements Machines {
    @Override
    public List<MachineDeployment> deployments() {
        return new TreeMap<>(now().pools())
                .values().stream().map(this::deployment).toList();
    }

    private MachineRecord now() {
        return change(record -> record);
    }

    private MachineRecord change(UnaryOperator<MachineRecord> change) {
        return MachineRecord.change(
                store.world().directory(), store.cluster().name(), record -> change.apply(record.at(this::now)));
    }

    private MachinePool now(MachinePool pool) {
        var faulty = fault("machines", pool) || fault("join", pool);
        return pool.at(store.nowMs(), store.world().clock(), !faulty);
    }

    private boolean fault(String what, MachinePool pool) {
        return store.world()
                .clusterFaults()
                .failing()
                .containsKey(what + " " + pool.spec().name());
    }

    private MachineDeployment deployment(MachinePool pool) {
        var spec = pool.spec();
        var current = pool.machines().stream()
                .filter(machine -> !machine.leaving() && machine.template().equals(pool.template()))
                .toList();
        var staying =
                pool.machines().stream().filter(machine -> !machine.leaving()).toList();
        return new MachineDeployment(
                spec.name(),
                "kube-system",
                MachineProvisioner.MACHINE_CONTROLLER,
                spec.ours(),
                spec.autoscaled(),
                new MachineDeployment.Wanted(spec.generation(), spec.replicas(), spec.kubelet(), spec.paused()),
                new MachineDeployment.Status(spec.generation(), staying.size(), current.size(), (int)
                        staying.stream().filter(Made::ready).count()),
                pool.machines().stream().map(machine -> machine(pool, machine)).toList());
    }

    private Machine machine(MachinePool pool, Made made) {
        var refused = !made.ready() && fault("machines", pool);
        var text = refused
                ? Objects.requireNonNull(store.world()
                                .clusterFaults()
                                .failing()
                                .get("machines " + pool.spec().name()))
                        .text()
                : "";
        return new Machine(
                made.name(),
                made.kubelet(),
                Instant.ofEpochMilli(made.madeMs()),
                made.leaving() ? Instant.ofEpochMilli(made.deletedMs()) : null,
                made.leaving() ? List.of("machine-delete-finalizer") : List.of(),
                text,
                "",
                !refused,
                made.ready()
                        ? new MachineNode(made.name(), made.kubelet(), "", Instant.ofEpochMilli(made.readyMs()))
                        : null);
    }

    /** The nodes of machines that have joined. */
    List<NodeFacts> nodes() {
        return now().pools().values().stream()
                .flatMap(pool -> pool.machines().stream())
                .filter(Made::ready)
                .map(made -> ApiFactsNodeFactsBuilder.builder()
                        .problem("")
                        .name(made.name())
                        .ready(true)
                        .schedulable(!made.leaving())
                        .kubeletVersion(made.kubelet())
                        .addresses(List.of(made.name()))
                        .labels(Map.of("machine-controller/owned-by", made.name()))
                        .annotations(Map.of())
                        .taints(List.of())
                        .build())
                .toList();
    }

    @Override
    public boolean knowsClusterApi() {
        return !store.world().clusterFaults().failing().containsKey("cluster-api");
    }

    @Override
    public boolean apply(KubeObject deployment) {
        var changed = new ArrayList<String>();
        change(record -> {
            var before = record.pools().get(deployment.name());
            var digest = Sha256.hex(deployment.json());
            if (before != null && before.spec().digest().equals(digest)) {
                return record;
            }
            changed.add(digest);
            var generation = before == null ? 1 : before.spec().generation() + 1;
            var template =
                    Sha256.hex(deployment.tree().path("spec").path("template").toString());
            var spec = spec(deployment, generation, digest);
            return record.with(
                    before == null
                            ? new MachinePool(store.nowMs(), spec, template, 0, false, List.of())
                            : before.with(spec, template));
        });
        return !changed.isEmpty();
    }

    private static Spec spec(KubeObject deployment, int generation, String digest) {
        var metadata = deployment.tree().path("metadata");
        var spec = deployment.tree().path("spec");
        return new Spec(
                deployment.name(),
                metadata.path("labels")
                        .path(MachineDeployment.OWNER_LABEL)
                        .asText()
                        .equals(MachineDeployment.OWNER),
                metadata.path("annotations").properties().stream()
                        .anyMatch(each -> MachineDeployment.isAutoscalers(each.getKey())),
                generation,
                spec.path("replicas").asInt(1),
                MachineDeployment.kubelet(spec.path("template").path("spec")),
                spec.path("paused").asBoolean(),
                digest);
    }

    @Override
    public List<Difference> differences(KubeObject deployment) {
        var pool = now().pools().get(deployment.name());
        var digest = Sha256.hex(deployment.json());
        if (pool == null) {
            return List.of(Difference.missing(deployment.title()));
        }
        return pool.spec().digest().equals(digest)
                ? List.of()
                : List.of(Difference.content(deployment.title(), pool.spec().digest(), digest));
    }

    @Override
    public boolean delete(String name, boolean drains) {
        var there = now().pools().containsKey(name);
        if (there) {
            change(record ->
                    record.with(Objects.requireNonNull(record.pools().get(name)).deleting()));
        }
        return there;
    }

    @Override
    public boolean scale(String name, int replicas) {
        return change(name, pool -> pool.with(pool.spec().scaled(replicas), pool.template()));
    }

    @Override
    public boolean pause(String name, boolean paused) {
        return change(name, pool -> pool.with(pool.spec().paused(paused), pool.template()));
    }

    @Override
    public boolean setKubelet(String name, String version) {
        return change(name, pool -> pool.with(pool.spec().at(version), pool.template() + version));
    }

    @Override
    public boolean replaceAll(String name, String request) {
        var mark = "'" + request;
        return change(
                name, pool -> pool.template().endsWith(mark) ? pool : pool.with(pool.spec(), pool.template() + mark));
    }

    private boolean change(String name, UnaryOperator<MachinePool> change) {
        var there = now().pools().containsKey(name);
        if (there) {
            change(record -> record.with(change.apply(record.pools().get(name))));
        }
        return there;
    }

    @Override
    public List<String> requestsToJoin() {
        return List.of();
    }
}
