package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.BatchStages;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Rollout;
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
 * Writes an outline down in the order of reading: stages, in them lanes, in them steps. Steps that are not needed are
 * kept aside; empty lanes and stages vanish.
 */
public final class OutlineBuilder {
    private ClusterView view;
    private String passing = "";
    private Rollout rollout = Rollout.NONE;
    private final List<Stage> stages = new ArrayList<>();
    private final List<Plan.Kept> kept = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> planned = new HashSet<>();
    /** Of all steps so far: what an earlier part does already is not done again by a later one. */
    private final Set<String> ids = new HashSet<>();

    public OutlineBuilder(ClusterView view) {
        this.view = view;
    }

    /** What comes next is planned from this picture and leads to a version that is passed through; "" for the last part. */
    public OutlineBuilder at(ClusterView picture, String version) {
        view = picture;
        passing = version;
        return this;
    }

    /** Whether what comes next leads to a version that is passed through. */
    public boolean passes() {
        return !passing.isEmpty();
    }

    public StageBuilder stage(String title) {
        return new StageBuilder(title);
    }

    /** How stages that end in batches are cut; stands in the plan. */
    public OutlineBuilder rollout(Rollout how) {
        rollout = how;
        return this;
    }

    public boolean nothingYet() {
        return stages.isEmpty();
    }

    /** The steps of all stages that have ended. */
    public Stream<PlannedStep> steps() {
        return stages.stream().flatMap(stage -> stage.lanes().stream()).flatMap(lane -> lane.steps().stream());
    }

    /** Whether an earlier part does this already. */
    public boolean does(PlannedStep step) {
        return ids.contains(step.id());
    }

    public Sequence.Outline outline() {
        return new Sequence.Outline(stages, kept, findings, rollout);
    }

    /** Something that is not right and stays so. */
    public void found(Finding finding) {
        findings.add(finding);
    }

    /** Something that is right already. */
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

        /** A lane for each host, all side by side, with the same steps. */
        public StageBuilder eachHost(List<HostView> hosts, List<? extends HostStep<?>> steps) {
            hosts.forEach(host -> lane(host.name()).hostSteps(steps, host).end());
            return this;
        }

        public OutlineBuilder end() {
            return end(Part.NONE);
        }

        /** Adds it as a part before which a run can be held. */
        public OutlineBuilder end(Part part) {
            if (!lanes.isEmpty()) {
                stages.add(new Stage(title, lanes, part));
            }
            return OutlineBuilder.this;
        }

        /** Adds its lanes batch by batch, the gates behind each. */
        public OutlineBuilder endInBatches(List<PlannedStep> gates) {
            if (!lanes.isEmpty()) {
                var passed = passing.isEmpty()
                        ? gates
                        : gates.stream().map(gate -> gate.passing(passing)).toList();
                stages.addAll(new BatchStages(rollout).of(title, lanes, passed));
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
         * What this lane gets next starts only when a step of a lane before it has ended. That lane has been ended, so
         * steps can never wait for each other; if the step is not needed, nothing waits.
         */
        public LaneBuilder after(HostStep<?> step, Optional<HostView> host) {
            host.map(at -> Need.id(at.name(), step)).filter(planned::contains).ifPresent(after::add);
            return this;
        }

        /** A step that somebody has decided on already. */
        public LaneBuilder planned(PlannedStep step) {
            add(step);
            return this;
        }

        /** The same where there may be none. */
        public LaneBuilder planned(Optional<PlannedStep> step) {
            step.ifPresent(this::add);
            return this;
        }

        private void add(Optional<PlannedStep> needed, String host, String stepTitle) {
            // What a part of the way leaves alone may be moved by a later one: only the last can say what is kept.
            needed.ifPresentOrElse(this::add, () -> {
                if (passing.isEmpty()) {
                    kept.add(new Plan.Kept(host, stepTitle));
                }
            });
        }

        private void add(PlannedStep step) {
            var held = after.isEmpty() ? step : step.startingAfter(after);
            var told = passing.isEmpty() ? held : held.passing(passing);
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
