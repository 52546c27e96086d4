package dev.kubeone.steps.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.ScriptReport;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the marks of one cluster on hosts. */
public record MarkFiles(Function<HostConfig, HostSession> sessions, String cluster) {
    private static final String WHAT = "read or write the cluster's record and lock";
    private static final String SCRIPT = Script.file("record/marks.sh").withoutPrelude();
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int MOST_AT_ONCE = 50;

    /**
     * The result on one host.
     *
     * @param problem why there are no marks, or null
     */
    public record OnHost(
            HostConfig host,
            Optional<Marks> marks,
            @Nullable Failure problem) {}

    public static MarkFiles on(Hosts hosts, String cluster) {
        return new MarkFiles(host -> hosts.session(HostAddresses.of(host)), cluster);
    }

    public List<OnHost> read(List<HostConfig> hosts) {
        return each(hosts, this::read);
    }

    OnHost read(HostConfig host) {
        return replace(host, "", "", "", false);
    }

    /** @throws HostException also if the script fails */
    static Marks read(HostSession session) {
        return run(session, environment("", "", "", "", false));
    }

    /**
     * Replaces a file unless it has changed since it was read, and returns the marks as they are afterwards.
     *
     * @param create whether to create it on a host that belongs to no cluster yet
     */
    OnHost replace(HostConfig host, String file, String expected, String wanted, boolean create) {
        try {
            var marks = run(sessions.apply(host), environment(cluster, file, expected, wanted, create));
            return new OnHost(host, Optional.of(marks), null);
        } catch (HostException e) {
            return new OnHost(host, Optional.empty(), HostFailures.of(WHAT, e));
        }
    }

    /** Replaces a file on the hosts that were read, and returns their marks. */
    List<OnHost> replace(List<OnHost> read, String file, Function<Marks, String> wanted, boolean create) {
        return each(
                read,
                seen -> seen.marks()
                        .filter(marks -> !marks.content(file).equals(wanted.apply(marks)))
                        .map(marks -> replace(seen.host(), file, marks.content(file), wanted.apply(marks), create))
                        .orElse(seen));
    }

    /** Returns the marks of the hosts that responded, and that belong to this cluster's name or to none. */
    Stream<Marks> own(List<OnHost> hosts) {
        return hosts.stream()
                .flatMap(host -> host.marks().stream())
                .filter(marks -> marks.owner().isEmpty() || marks.owner().equals(cluster));
    }

    /** Explains why none of the hosts has taken a write. */
    static OperatorException notWritten(List<OnHost> hosts) {
        return new OperatorException(hosts.stream()
                .flatMap(host -> Stream.ofNullable(host.problem()))
                .findFirst()
                .orElse(new Failure(
                        FailureKind.RUNTIME, WHAT, "", "it was changed at the same time", "run the command again")));
    }

    private static Map<String, String> environment(
            String cluster, String file, String expected, String wanted, boolean create) {
        return Map.of(
                "CLUSTER",
                cluster,
                "FILE",
                file,
                "EXPECTED",
                expected,
                "WANTED",
                wanted,
                "CREATE",
                String.valueOf(create));
    }

    /** The output is streamed, because redacted text would never equal the file. */
    private static Marks run(HostSession session, Map<String, String> environment) {
        var output = new ByteArrayOutputStream();
        var result = session.stream(new Command("marks", SCRIPT, environment, LIMIT), output);
        if (!result.succeeded()) {
            var failure = ScriptReport.failure(WHAT, session.address().name(), result);
            throw new HostException(HostException.Kind.FAILED, failure.where(), failure.why(), failure.next(), null);
        }
        var lines = new Collected(output.toString(UTF_8));
        return new Marks(
                lines.text("cluster"),
                lines.text("node").equals("true"),
                lines.text(Marks.ID),
                lines.text(Marks.RECORD),
                lines.text(Marks.LOCK),
                lines.text("silent").isEmpty() ? 0 : Long.parseLong(lines.text("silent")));
    }

    static <T, R> List<R> each(List<T> hosts, Function<T, R> work) {
        try {
            return Parallel.map(MOST_AT_ONCE, hosts, work);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureKind.RUNTIME.error(WHAT, "", "the worker is stopping", "retry", e);
        }
    }
}
