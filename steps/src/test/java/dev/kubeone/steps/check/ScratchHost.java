package dev.kubeone.steps.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.scripts.Script;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a check's real collector through the real runner, with the host's paths moved into a temporary directory. Commands
 * that would reach outside that directory fail, unless a test defines them as shell functions.
 */
public final class ScratchHost {
    private static final Pattern HOST_PATH = Pattern.compile(
            "(?<![\\w/.*}\\]$-])/(?=boot\\b|etc\\b|var\\b|run/|opt\\b|usr/l|lib/modules|sys/|proc/(cpuinfo|swaps|net|sys/))");
    private static final String ISOLATED =
            "systemctl journalctl iptables nft ufw getenforce getsebool modprobe pgrep ss ip getent curl apt-get dpkg-query rpm";

    private final Path root;
    private final StringBuilder functions = new StringBuilder();
    private HostFacts facts = Example.bare(Example.manifest().leader(), Example.DEBIAN);
    private boolean node;

    public ScratchHost(Path root) {
        this.root = root;
        Stream.of(ISOLATED.split(" ")).forEach(command -> command(command, "return 1"));
        file("/etc/os-release", "ID=debian\n");
    }

    public ScratchHost file(String path, String content) {
        try {
            var file = root.resolve(path.substring(1));
            Files.createDirectories(file.getParent());
            Files.writeString(file, content.replace("$ROOT", root.toString()));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ScratchHost command(String name, String body) {
        functions
                .append(name)
                .append("() { ")
                .append(body)
                .append("; }; export -f ")
                .append(name)
                .append('\n');
        return this;
    }

    /** Overrides an input of the collector; "$ROOT" is the temporary directory. */
    public ScratchHost input(String name, String value) {
        functions
                .append("export ")
                .append(name)
                .append("='")
                .append(value.replace("$ROOT", root.toString()))
                .append("'\n");
        return this;
    }

    /** Makes the host a Ready node. */
    public ScratchHost node() {
        node = true;
        return file("/etc/kubernetes/kubelet.conf", "    server: https://192.0.2.10:6443\n");
    }

    public <F extends Record> F observe(HostCheck<F> check) {
        var observed = observeAll(check.invocation());
        facts = facts.toBuilder()
                .checks(observed.checks())
                .unreachableSources(observed.unreachableSources())
                .build();
        assertThat(facts.checks()).noneMatch(fact -> fact.is(CheckFact.INCOMPLETE));
        return check.of(facts);
    }

    /** Returns everything that the collector reports. */
    public HostFacts observeAll(String invocation) {
        return run(functions + relocated(HostObserver.script(Stream.of(invocation))));
    }

    public String relocated(String script) {
        return HOST_PATH.matcher(script).replaceAll(root + "/");
    }

    /** Runs a step's script, which must succeed. */
    public void runJob(Script script) {
        run(functions + "(\n" + relocated(script.text()) + "\n) >" + root + "/job.log");
    }

    /** Runs a step's script, and returns its output followed by a line such as "exit code 0". */
    public String tryJob(Script script, Map<String, String> inputs) {
        var exports = new StringBuilder();
        inputs.forEach(
                (name, value) -> exports.append("export %s='%s'\n".formatted(name, value.replace("'", "'\\''"))));
        return output(functions + exports.toString() + "(\n" + relocated(script.text()) + "\n)\necho \"exit code $?\"")
                .strip();
    }

    /** Runs commands with the functions of {@link #command}, and returns their output. They must succeed. */
    public String commands(String script) {
        return output(functions + script);
    }

    /** Runs the script and parses its output. */
    public HostFacts run(String script) {
        return HostObserver.facts(Example.manifest(), "cp-1", output(script), 0, Long.MAX_VALUE);
    }

    /** Runs the script and returns its lines, without the temporary directory in paths. */
    public String output(String script) {
        try {
            var builder = new ProcessBuilder(
                            "bash",
                            Files.writeString(root.resolve("script.sh"), script).toString())
                    .redirectErrorStream(true);
            builder.environment()
                    .putAll(new HostObserver(null, OsCatalog.shipped())
                            .environment(Example.manifest(), Example.manifest().leader()));
            var process = builder.start();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return String.join("\n", Collected.lines(output)).replace(root.toString(), "");
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns the blockers (as "Guard: reason"), warnings and findings for the last observation. Plans a reconcile if
     * the host is a node, and an install otherwise.
     */
    public List<String> messages() {
        var view = node ? UpgradeExample.at("1.34.4").wanted() : Example.bareCluster();
        var hosts = view.facts().hosts().stream()
                .map(host -> host.host().equals("cp-1")
                        ? host.toBuilder()
                                .checks(facts.checks())
                                .unreachableSources(facts.unreachableSources())
                                .cluster(host.cluster().toBuilder().caHash("ca").build())
                                .build()
                        : host)
                .toList();
        var plan = Planner.plan(
                node ? RunKind.RECONCILE : RunKind.INSTALL,
                view.to("1.34.4").seeing(new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE)));
        return Stream.of(
                        plan.blockers().stream().map(blocker -> blocker.guard() + ": " + blocker.why()),
                        plan.warnings().stream(),
                        plan.findings().stream().map(finding -> finding.what()))
                .flatMap(texts -> texts)
                .toList();
    }
}
