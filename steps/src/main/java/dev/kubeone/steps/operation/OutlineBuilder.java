package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.BatchStages;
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
import dev.kubeone.steps.step.Need;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds an outline of stages, lanes and steps. Steps that are not needed are recorded as up to date, and empty lanes
 * and stages are dropped.
 */
public final class OutlineBuilder {
    private ClusterView view;
    private String passing = "";
    private BatchPolicy batchPolicy = BatchPolicy.NONE;
    private final List<Stage> stages = new ArrayList<>();
    private final List<Plan.Kept> kept = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> planned = new HashSet<>();
    /** The IDs of all steps so far, so that a later part does not repeat a step. */
    private final Set<String> ids = new HashSet<>();

    public OutlineBuilder(ClusterView view) {
        this.view = view;
    }

    /** Sets the view for the following steps and the intermediate version that they target; "" for the final part. */
    public OutlineBuilder at(ClusterView picture, String version) {
        view = picture;
        passing = version;
        return this;
    }

    /** Whether the following steps target an intermediate version. */
    public boolean passes() {
        return !passing.isEmpty();
    }

    public StageBuilder stage(String title) {
        return new StageBuilder(title);
    }

    /** Sets how batched stages are split. The plan includes this setting. */
    public OutlineBuilder batchPolicy(BatchPolicy how) {
        batchPolicy = how;
        return this;
    }

    public BatchPolicy batchPolicy() {
        return batchPolicy;
    }

    public boolean nothingYet() {
        return stages.isEmpty();
    }

    /** Returns the steps of all completed stages. */
    public Stream<PlannedStep> steps() {
        return stages.stream().flatMap(stage -> stage.lanes().stream()).flatMap(lane -> lane.steps().stream());
    }

    /** Whether an earlier part already contains this step. */
    public boolean does(PlannedStep step) {
        return ids.contains(step.id());
    }

    public Sequence.Outline outline() {
        return new Sequence.Outline(stages, kept, findings, batchPolicy);
    }

    /** Records a problem that the plan does not fix. */
    public void found(Finding finding) {
        findings.add(finding);
    }

    /** Records a step that is up to date. */
    public void kept(String host, String title) {
        kept.add(new Plan.Kept(host, title));
    }

    /** One stage; {@link #end()} adds it. */
    public final class StageBuilder {
        private final String title;
        private final List<Lane> lanes = new ArrayList<>();

        private StageBuilder(String title) {
            this.title = title;
        }

        public LaneBuilder lane(String laneTitle) {
            return new LaneBuilder(this, laneTitle);
        }

        /** Adds one parallel lane per host, each with the same steps. */
        public StageBuilder eachHost(List<HostView> hosts, List<? extends HostStep<?>> steps) {
            hosts.forEach(host -> lane(host.name()).hostSteps(steps, host).end());
            return this;
        }

        public OutlineBuilder end() {
            return end(Part.NONE);
        }

        /** Adds the stage as a part before which the run can be paused. */
        public OutlineBuilder end(Part part) {
            if (!lanes.isEmpty()) {
                stages.add(new Stage(title, lanes, part));
            }
            return OutlineBuilder.this;
        }

        /** Adds the lanes in batches, each followed by the gates. */
        public OutlineBuilder endInBatches(List<PlannedStep> gates) {
            if (!lanes.isEmpty()) {
                var passed = passing.isEmpty()
                        ? gates
                        : gates.stream().map(gate -> gate.passing(passing)).toList();
                stages.addAll(new BatchStages(batchPolicy).of(title, lanes, passed));
            }
            return OutlineBuilder.this;
        }
    }

    /** One lane; {@link #end()} adds it. */
    public final class LaneBuilder {
        private final StageBuilder stage;
        private final String title;
        private final List<PlannedStep> steps = new ArrayList<>();
        private final List<String> after = new ArrayList<>();

        private LaneBuilder(StageBuilder stage, String title) {
            this.stage = stage;
            this.title = title;
        }

        public LaneBuilder hostSteps(List<? extends HostStep<?>> all, HostView host) {
            all.forEach(step -> {
                var needed = step.needed(view, host);
                if (needed.isPresent() || step.wanted(view, host)) {
                    add(needed, host.name(), step.title());
                }
            });
            return this;
        }

        /** Adds a step that is the same for every version, so that later parts do not repeat it. */
        public LaneBuilder once(HostStep<?> step, HostView host) {
            if (!passes()) {
                return hostSteps(List.of(step), host);
            }
            step.needed(view, host).ifPresent(this::append);
            return this;
        }

        public LaneBuilder clusterSteps(List<? extends ClusterStep<?>> all) {
            all.forEach(step -> {
                var needed = step.all(view);
                needed.forEach(this::add);
                if (needed.isEmpty() && step.wanted(view)) {
                    add(Optional.empty(), PlannedStep.CLUSTER, step.title());
                }
            });
            return this;
        }

        /**
         * Makes the lane's next step wait for a step in an earlier lane. That lane is already built, so cycles are
         * impossible. Has no effect if that step is not needed.
         */
        public LaneBuilder after(HostStep<?> step, Optional<HostView> host) {
            host.map(at -> Need.id(at.name(), step)).filter(planned::contains).ifPresent(after::add);
            return this;
        }

        /** Adds a step that is already planned. */
        public LaneBuilder planned(PlannedStep step) {
            add(step);
            return this;
        }

        public LaneBuilder planned(Optional<PlannedStep> step) {
            step.ifPresent(this::add);
            return this;
        }

        public LaneBuilder planned(List<PlannedStep> all) {
            all.forEach(this::add);
            return this;
        }

        private void add(Optional<PlannedStep> needed, String host, String stepTitle) {
            // A later part may still change what an intermediate part skips, so only the final part records up-to-date
            // steps.
            needed.ifPresentOrElse(this::add, () -> {
                if (passing.isEmpty()) {
                    kept.add(new Plan.Kept(host, stepTitle));
                }
            });
        }

        private void add(PlannedStep step) {
            append(passes() ? step.passing(passing) : step);
        }

        private void append(PlannedStep step) {
            var told = after.isEmpty() ? step : step.startingAfter(after);
            if (ids.add(told.id()) || told.gate()) {
                steps.add(told);
            }
            after.clear();
        }

        public StageBuilder end() {
            steps.forEach(step -> planned.add(step.id()));
            if (!steps.isEmpty()) {
                stage.lanes.add(new Lane(title, steps));
            }
            return stage;
        }
    }
}
