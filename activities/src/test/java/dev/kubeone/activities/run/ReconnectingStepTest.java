package dev.kubeone.activities.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.Job;
import dev.kubeone.hosts.JobResult;
import dev.kubeone.hosts.OutputListener;
import dev.kubeone.hosts.Tunnel;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReconnectingStepTest {
    private static final Command WORK = new Command("work", "exit 0", Map.of(), Duration.ofSeconds(10));

    private final SkippedTime time = new SkippedTime();
    private final HostOutages absences = new HostOutages();

    @TempDir
    private Path folder;

    @Test
    void toleratesAHostThatReconnects() {
        assertThat(attempt(time.now().plus(Duration.ofMinutes(9)))).isEqualTo(new StepResult(true, "worked", 0));
        assertThat(time.now()).isBetween(Instant.EPOCH.plusSeconds(540), Instant.EPOCH.plusSeconds(541));
    }

    @Test
    void oneAbsenceIsWaitedForOnceHoweverOftenItsStepIsTried() {
        var until = absences.until("demo/w-1", time.now());
        time.pause(Duration.ofMinutes(8)); // An attempt that ended early.

        assertThatThrownBy(() -> attempt(Instant.MAX))
                .isInstanceOfSatisfying(
                        HostException.class, e -> assertThat(e.kind()).isEqualTo(HostException.Kind.UNREACHABLE));
        assertThat(time.now()).isBetween(until, until.plusSeconds(1));

        // A retry by an operator starts a new waiting period.
        assertThat(absences.until("demo/w-1", time.now())).isAfter(until.plusSeconds(590));
    }

    private StepResult attempt(Instant back) {
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .target(Example.worker("w-1", "192.0.2.1"))
                .build();
        try (var log = new RunLogs(folder).open("demo", "run", "w-1/Work")) {
            var services = new StepServices(new AwayUntil(back), null, null, null, null, null);
            var context = new StepContext(input, services, new ActivityProgress(log, time));
            return new ReconnectingStep(context, absences).run(new Work());
        }
    }

    private record Nothing() {}

    private static final class Work implements Step<Nothing> {
        @Override
        public String title() {
            return "work";
        }

        @Override
        public String name() {
            return "Work";
        }

        @Override
        public Class<Nothing> inputType() {
            return Nothing.class;
        }

        @Override
        public StepResult run(StepContext context) {
            return run(context, new Nothing());
        }

        @Override
        public StepResult run(StepContext context, Nothing inputs) {
            context.session().run(WORK);
            return new StepResult(true, "worked", 0);
        }
    }

    /** A host that is unreachable until the given time. */
    private final class AwayUntil implements Hosts, HostSession {
        private final Instant back;

        AwayUntil(Instant back) {
            this.back = back;
        }

        @Override
        public HostSession session(HostAddress address) {
            return this;
        }

        @Override
        public CommandResult run(Command command) {
            if (time.now().isBefore(back)) {
                throw new HostException(HostException.Kind.UNREACHABLE, "w-1", "no route to host", "start it", null);
            }
            return new CommandResult(0, "", "");
        }

        @Override
        public HostAddress address() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CommandResult stream(Command command, OutputStream sink) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CommandResult upload(Command command, Consumer<OutputStream> source) {
            throw new UnsupportedOperationException();
        }

        @Override
        public JobResult runJob(Job job, OutputListener output) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean forwards(String remoteHost, int remotePort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Tunnel openTunnel(String remoteHost, int remotePort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
