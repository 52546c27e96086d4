package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.BatchStages;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Adds the stages, lanes and steps of one phase to a run's outline. Empty lanes and stages are left out. */
public final class OutlineBuilder {
    /** What the phases of a run have added so far. */
    static final class Draft {
        final List<StageBuilder> stages = new ArrayList<>();
        final Map<String, PlannedStep> steps = new HashMap<>();
        final List<Plan.Kept> kept = new ArrayList<>();
        final List<Finding> findings = new ArrayList<>();
        BatchPolicy batchPolicy = BatchPolicy.NONE;
    }

    private final ClusterView observed;
    private final boolean sharing;
    private final Draft draft;

    OutlineBuilder(ClusterView observed, boolean sharing, Draft draft) {
        this.observed = observed;
        this.sharing = sharing;
        this.draft = draft;
    }

    OutlineBuilder sharingSteps() {
        return new OutlineBuilder(observed, true, draft);
    }

    Outline build() {
        var stages = draft.stages.stream().flatMap(stage -> stage.build().stream());
        return new Outline(stages.toList(), draft.kept, draft.findings, draft.batchPolicy);
    }

    /** Returns the cluster as it is before the run. */
    public ClusterView observed() {
        return observed;
    }

    public StageBuilder stage(String title) {
        return stage(title, Release.of(observed));
    }

    /** Adds a stage whose steps have the {@link Release#label} of the release. */
    public StageBuilder stage(String title, Release release) {
        var stage = new StageBuilder(title, release);
        draft.stages.add(stage);
        return stage;
    }

    /** Returns the policy of the last stage in batches. The plan includes it. */
    public BatchPolicy batchPolicy() {
        return draft.batchPolicy;
    }

    public boolean isEmpty() {
        return draft.steps.isEmpty();
    }

    public boolean contains(PlannedStep step) {
        return draft.steps.containsKey(step.id());
    }

    public boolean containsAny(Predicate<PlannedStep> which) {
        return draft.steps.values().stream().anyMatch(which);
    }

    /** Records a problem that the plan does not fix. */
    public void found(Finding finding) {
        draft.findings.add(finding);
    }

    /** Whether drift of one of these kinds remains, as far as the earlier phases have found. */
    public boolean reportsAny(Set<DriftKind> kinds) {
        return draft.findings.stream().anyMatch(finding -> kinds.contains(finding.kind()));
    }

    /** Records a step that is up to date. */
    public void kept(String host, String title) {
        draft.kept.add(new Plan.Kept(host, title));
    }

    /** Returns false for a shared step that is already planned. A gate changes nothing, so it can be repeated. */
    private boolean accept(PlannedStep step) {

        if (draft.steps.putIfAbsent(step.id(), step) == null || step.gate()) {
            return true;
        }
        if (sharing) {
            return false;
        }
        throw new IllegalStateException("a phase that shares no steps repeats " + step.id());
    }

    /** One stage, whose lanes run in parallel. */
    public final class StageBuilder {
        private final String title;
        private final Release release;
        private final List<LaneBuilder> lanes = new ArrayList<>();
        private Function<List<Lane>, List<Stage>> layout;

        private StageBuilder(String title, Release release) {
            this.title = title;
            this.release = release;
            this.layout = all -> List.of(new Stage(title, all, Part.NONE));
        }

        /** Makes the stage a part before which the run can be paused. */
        public StageBuilder as(Part part) {
            layout = all -> List.of(new Stage(title, all, part));
            return this;
        }

        /** Runs the lanes in batches, each followed by the gates. */
        public StageBuilder inBatches(BatchPolicy policy, List<PlannedStep> gates) {
            draft.batchPolicy = policy;
            var labeled = gates.stream().map(release::label).toList();
            layout = all -> new BatchStages(policy).of(title, all, labeled);
            return this;
        }

        public LaneBuilder lane(String laneTitle) {
            var lane = new LaneBuilder(laneTitle, release);
            lanes.add(lane);
            return lane;
        }

        /** Adds a lane for each host, with the steps that it needs. */
        public StageBuilder eachHost(ClusterView view, List<HostView> hosts, List<? extends HostStep<?>> steps) {
            hosts.forEach(host -> lane(host.name()).needed(view, host, steps));
            return this;
        }

        public StageBuilder eachHost(List<HostView> hosts, Function<HostView, Optional<PlannedStep>> step) {
            hosts.forEach(host -> lane(host.name()).add(step.apply(host)));
            return this;
        }

        private List<Stage> build() {
            var filled = lanes.stream()
                    .filter(lane -> !lane.steps.isEmpty())
                    .map(lane -> new Lane(lane.title, lane.steps))
                    .toList();
            return filled.isEmpty() ? List.of() : layout.apply(filled);
        }
    }

    /** One lane, whose steps run in order. */
    public final class LaneBuilder {
        private final String title;
        private final Release release;
        private final List<PlannedStep> steps = new ArrayList<>();
        private final List<String> after = new ArrayList<>();

        private LaneBuilder(String title, Release release) {
            this.title = title;
            this.release = release;
        }

        /** Adds the steps that the host needs, and records the others as up to date. */
        public LaneBuilder needed(ClusterView view, HostView host, List<? extends HostStep<?>> all) {
            for (var step : all) {
                step.needed(view, host)
                        .ifPresentOrElse(this::add, () -> upToDate(step.wanted(view, host), host.name(), step));
            }
            return this;
        }

        public LaneBuilder needed(ClusterView view, List<? extends ClusterStep<?>> all) {
            for (var step : all) {
                var needed = step.all(view);
                add(needed);
                upToDate(needed.isEmpty() && step.wanted(view), PlannedStep.CLUSTER, step);
            }
            return this;
        }

        /** Adds a step that is the same for every release, and therefore has no label. */
        public LaneBuilder neededOnce(ClusterView view, HostView host, HostStep<?> step) {
            step.needed(view, host)
                    .ifPresentOrElse(this::append, () -> upToDate(step.wanted(view, host), host.name(), step));
            return this;
        }

        /** Makes the lane's next step wait for the step with this ID, if that is planned. Cycles are therefore impossible. */
        public LaneBuilder after(Optional<String> id) {
            id.filter(draft.steps::containsKey).ifPresent(after::add);
            return this;
        }

        public LaneBuilder add(PlannedStep step) {
            append(release.label(step));
            return this;
        }

        public LaneBuilder add(Optional<PlannedStep> step) {
            return add(step.stream().toList());
        }

        public LaneBuilder add(List<PlannedStep> all) {
            all.forEach(this::add);
            return this;
        }

        /** A later release may still need what an intermediate one skips. */
        private void upToDate(boolean wanted, String host, Step<?> step) {
            if (wanted && !release.intermediate()) {
                kept(host, step.title());
            }
        }

        private void append(PlannedStep step) {
            if (accept(step)) {
                steps.add(after.isEmpty() ? step : step.startingAfter(after));
            }
            after.clear();
        }
    }
}
