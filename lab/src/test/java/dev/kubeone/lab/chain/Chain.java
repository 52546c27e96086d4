package dev.kubeone.lab.chain;

import dev.kubeone.lab.Checkout;
import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.LabHosts;
import dev.kubeone.lab.PlantedSecrets;
import dev.kubeone.lab.Program;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs scenarios in order on one cluster, and checks the invariants after each. See docs/contributing/testing.md. */
@Tag(Tier.CHAIN)
@Isolated("it measures availability")
public abstract class Chain {
    /** The releases of the chains, which lab/lib/settings.sh lists for the mirror. */
    public static final String CURRENT = "1.36.3";

    static final String NEWEST = "1.37.2";

    abstract LabHosts hosts();

    abstract List<Scenario> scenarios();

    /** Returns what the result's row in the table must add, or "". */
    String remark() {
        return "";
    }

    /** Returns the name for {@code .ci/run nightly}. */
    String name() {
        return getClass().getSimpleName().replace("ChainE2E", "").toLowerCase(Locale.ROOT);
    }

    /** @param scenario "" for the whole chain */
    String command(String scenario) {
        if (!getClass().getSimpleName().endsWith("ChainE2E")) {
            return (scenario.isEmpty() ? "" : "KUBEONE_SCENARIO=" + scenario + " ") + ".ci/run only "
                    + getClass().getSimpleName();
        }
        return (".ci/run nightly " + name() + " " + scenario).strip();
    }

    @Test
    @NeedsLab
    @Timeout(value = 70, unit = TimeUnit.MINUTES)
    final void everyScenarioPasses() throws IOException {
        var rerun = System.getenv().getOrDefault("KUBEONE_SCENARIO", "");
        var all = scenarios();
        var selected = select(all, rerun);
        var folder = Checkout.outputs().resolve("chain");
        var hosts = hosts();
        if (rerun.isEmpty()) {
            Program.run(Map.of(), "rm", "-rf", folder.toString()).mustSucceed();
            Files.createDirectories(folder);
            hosts.start();
        } else if (!Files.exists(folder.resolve(name() + ".yaml"))
                || !hosts.lab("list").contains(hosts.controlPlane(1).replaceFirst("1$", ""))) {
            throw new IllegalStateException(
                    "no cluster of this chain was kept. To keep one, run: LAB_KEEP=1 " + command(""));
        }
        try (var lab = new LabCluster(hosts, PlantedSecrets.ENVIRONMENT, Checkout.CLIENT.getParent(), folder);
                var run = new ChainRun(name(), lab)) {
            if (!rerun.isEmpty()) {
                var index = all.indexOf(selected.get(0));
                run.resume(index > 0 && all.get(index - 1).endsHealthy());
            }
            run.perform(selected, remark(), this::command);
        }
    }

    /** @param wanted "" for all scenarios, a name for that one, or a name and ".." for it and those that follow */
    static List<Scenario> select(List<Scenario> all, String wanted) {
        var names = all.stream().map(Scenario::name).toList();
        var index = wanted.isEmpty() ? 0 : names.indexOf(wanted.replaceFirst("\\.\\.$", ""));
        if (index < 0) {
            throw new IllegalArgumentException(
                    "this chain has no scenario " + wanted + ". It has: " + String.join(", ", names));
        }
        return all.subList(index, wanted.isEmpty() || wanted.endsWith("..") ? all.size() : index + 1);
    }
}
