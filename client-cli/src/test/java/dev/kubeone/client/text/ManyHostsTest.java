package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Verifies that output for 500 hosts groups identical lines and keeps active hosts visible among idle ones. */
class ManyHostsTest {
    private static final List<String> HOSTS =
            IntStream.rangeClosed(1, 500).mapToObj(n -> "w-" + n).toList();

    @Test
    void identicalHostsShareAnEntryUnlessAllAreRequested() {
        var plan = plan();
        assertThat(PlanText.lines(plan, Colors.PLAIN, false))
                .hasSizeLessThan(20)
                .contains("w-1, w-2, w-3 … w-500 (500 hosts)");
        assertThat(PlanText.lines(plan, Colors.PLAIN, true)).contains("w-1", "w-250", "w-500");
    }

    @Test
    void upToDateHostsShareOneLineUnlessAllAreRequested() {
        var hosts = List.of("cp-1", "w-1");
        var titles = List.of("time", "containerd", "kubelet", "files");
        var plan = Samples.plan().toBuilder()
                .hosts(hosts)
                .stages(List.of())
                .kept(hosts.stream()
                        .flatMap(host -> titles.stream().map(title -> new Plan.Kept(host, title)))
                        .toList())
                .build();

        assertThat(PlanText.lines(plan, Colors.PLAIN, false)).contains("cp-1, w-1", "  = 4 steps up to date");
        assertThat(PlanText.lines(plan, Colors.PLAIN, true))
                .contains("cp-1", "w-1", "  = up to date: time, containerd, kubelet, files");
    }

    @Test
    void aStatusNamesTheHostsOnWhichSomethingHappens() {
        var status = status();
        assertThat(StatusText.lines(status, status.startedAtMs() + 1, Colors.PLAIN, false))
                .hasSizeLessThan(15)
                .anySatisfy(line -> assertThat(line).contains("w-7"))
                .anySatisfy(line ->
                        assertThat(line).contains("and 499 hosts: 499 done, 0 remaining (use --all to list them)"));
        assertThat(StatusText.lines(status, status.startedAtMs() + 1, Colors.PLAIN, true))
                .hasSizeGreaterThan(500);
    }

    private static Plan plan() {
        var sample = Samples.plan();
        var step = sample.steps().findFirst().orElseThrow();
        var lanes = HOSTS.stream()
                .map(host -> new Lane(
                        host,
                        List.of(step.toBuilder()
                                .id(host + "/" + step.name())
                                .host(host)
                                .build())))
                .toList();
        return sample.toBuilder()
                .hosts(HOSTS)
                .kept(List.of())
                .stages(List.of(Stage.of("Prepare", lanes)))
                .build();
    }

    private static RunStatus status() {
        var sample = Samples.running();
        var step = sample.steps().get(0);
        var steps = HOSTS.stream()
                .map(host -> step.toBuilder()
                        .id(host + "/" + step.name())
                        .host(host)
                        .state(host.equals("w-7") ? StepState.RUNNING : StepState.DONE)
                        .build());
        return sample.toBuilder().steps(steps.toList()).build();
    }
}
