package dev.kubeone.simulation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Simulates a MachineDeployment and its controller, with a surge of one machine. The result does not depend on when it
 * is queried.
 *
 * @param atMs the time of this state
 * @param template digest of the machine template
 * @param numbered the total number of machines created
 */
record MachinePool(long atMs, Spec spec, String template, int numbered, boolean deleted, List<Made> machines) {
    static final Duration JOINS = Duration.ofSeconds(90);
    static final Duration LEAVES = Duration.ofSeconds(30);

    MachinePool {
        machines = List.copyOf(machines);
    }

    /** @param digest of the whole object */
    record Spec(
            String name,
            boolean ours,
            boolean autoscaled,
            int generation,
            int replicas,
            String kubelet,
            boolean paused,
            String digest) {
        /** Scales it, which makes it differ from the manifest. */
        Spec scaled(int other) {
            return new Spec(name, ours, autoscaled, generation + 1, other, kubelet, paused, "scaled manually");
        }

        Spec at(String version) {
            return new Spec(name, ours, autoscaled, generation + 1, replicas, version, paused, "upgraded");
        }

        Spec paused(boolean whether) {
            return new Spec(name, ours, autoscaled, generation + 1, replicas, kubelet, whether, digest);
        }
    }

    /**
     * @param template digest of the machine's template
     * @param readyMs when it became Ready, or 0
     * @param deletedMs when its deletion was requested, or 0
     */
    record Made(String name, String template, String kubelet, long madeMs, long readyMs, long deletedMs) {
        @JsonIgnore
        boolean leaving() {
            return deletedMs > 0;
        }

        @JsonIgnore
        boolean ready() {
            return readyMs > 0;
        }
    }

    MachinePool with(Spec other, String otherTemplate) {
        return new MachinePool(atMs, other, otherTemplate, numbered, deleted, machines);
    }

    MachinePool deleting() {
        return new MachinePool(atMs, spec, template, numbered, true, machines);
    }

    /** @param joins whether new machines become nodes */
    MachinePool at(long nowMs, SimulatedClock clock, boolean joins) {
        var pool = this;
        for (var next = pool.next(clock, joins);
                next.filter(each -> each.atMs <= nowMs).isPresent();
                next = pool.next(clock, joins)) {
            pool = next.get();
        }
        return pool.moment(Math.max(pool.atMs, nowMs));
    }

    private Optional<MachinePool> next(SimulatedClock clock, boolean joins) {
        var decided = spec.paused() && !deleted ? Optional.<MachinePool>empty() : decided();
        return decided.isPresent() ? decided : later(clock, joins);
    }

    /** The controller's immediate actions. */
    private Optional<MachinePool> decided() {
        var staying = select(machine -> !machine.leaving());
        if (deleted) {
            return staying.stream().findFirst().map(this::leaves);
        }
        var fresh = select(machine -> !machine.leaving() && machine.template().equals(template));
        var old = select(machine -> !machine.leaving() && !machine.template().equals(template));
        if (fresh.size() > spec.replicas()) {
            return Optional.of(leaves(fresh.get(fresh.size() - 1)));
        }
        var whole = fresh.stream().filter(Made::ready).count();
        if (!old.isEmpty() && whole + old.size() > spec.replicas()) {
            return Optional.of(leaves(old.get(0)));
        }
        return fresh.size() < spec.replicas() && staying.size() <= spec.replicas() - (old.isEmpty() ? 1 : 0)
                ? Optional.of(makes())
                : Optional.empty();
    }

    /** The next event that takes time. */
    private Optional<MachinePool> later(SimulatedClock clock, boolean joins) {
        var events = new ArrayList<MachinePool>();
        for (var machine : machines) {
            if (machine.leaving()) {
                var left = select(each -> !each.equals(machine));
                events.add(having(left).moment(machine.deletedMs() + clock.scaledMs(LEAVES)));
            } else if (!machine.ready() && joins) {
                var readyMs = Math.max(atMs, machine.madeMs() + clock.scaledMs(JOINS));
                events.add(replacing(machine, readyMs, 0).moment(readyMs));
            }
        }
        return events.stream().min((a, b) -> Long.compare(a.atMs, b.atMs));
    }

    private MachinePool makes() {
        var all = new ArrayList<>(machines);
        all.add(new Made(spec.name() + "-" + (numbered + 1), template, spec.kubelet(), atMs, 0, 0));
        return new MachinePool(atMs, spec, template, numbered + 1, deleted, all);
    }

    private MachinePool leaves(Made machine) {
        return replacing(machine, machine.readyMs(), atMs);
    }

    private MachinePool replacing(Made machine, long readyMs, long deletedMs) {
        var changed =
                new Made(machine.name(), machine.template(), machine.kubelet(), machine.madeMs(), readyMs, deletedMs);
        return having(machines.stream()
                .map(each -> each.equals(machine) ? changed : each)
                .toList());
    }

    private List<Made> select(Predicate<Made> which) {
        return machines.stream().filter(which).toList();
    }

    private MachinePool having(List<Made> others) {
        return new MachinePool(atMs, spec, template, numbered, deleted, others);
    }

    private MachinePool moment(long ms) {
        return new MachinePool(Math.max(atMs, ms), spec, template, numbered, deleted, machines);
    }
}
