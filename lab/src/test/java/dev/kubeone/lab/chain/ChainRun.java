package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.Checkout;
import dev.kubeone.lab.Invariants;
import dev.kubeone.lab.LabCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One run of a {@link Chain}. It stops at the first failure, which later ones would only hide. */
final class ChainRun implements AutoCloseable {
    private final String chain;
    private final LabCluster lab;
    private final ChangingCluster cluster;
    private final Invariants invariants;
    private final Availability availability;
    private final Set<String> identities = new HashSet<>();
    private final Set<String> ids = new HashSet<>();

    ChainRun(String chain, LabCluster lab) {
        this.chain = chain;
        this.lab = lab;
        var manifest = lab.hosts().manifest(chain);
        cluster = new ChangingCluster(lab, chain, manifest, "");
        cluster.use(manifest);
        invariants = new Invariants(lab, cluster);
        availability = new Availability(lab.hosts(), cluster, invariants);
    }

    /** Continues with a kept cluster, and cancels the run that a failure may have left open. */
    void resume(boolean healthy) throws IOException {
        cluster.use(Files.readString(lab.folder().resolve(chain + ".yaml")));
        if (lab.client("cancel", cluster.name()).code() == 0) {
            lab.client("watch", cluster.name());
        }
        if (healthy) {
            begin();
        }
    }

    /** @param rerun returns the command that runs only the named scenario */
    void perform(List<Scenario> scenarios, String remark, UnaryOperator<String> rerun) {
        for (var scenario : scenarios) {
            var began = Instant.now();
            System.out.println(began + " " + chain + ": " + scenario.name());
            summarize("in " + scenario.name());
            try {
                scenario.runOn(lab, cluster, invariants, availability);
                if (scenario.endsHealthy()) {
                    check(scenario.name());
                }
            } catch (Exception | AssertionError e) {
                throw new AssertionError(
                        "scenario %s failed: %s%n%s%nTo rerun it on a kept cluster: %s"
                                .formatted(
                                        scenario.name(),
                                        e.getMessage(),
                                        saveSupportBundle(),
                                        rerun.apply(scenario.name())),
                        e);
            }
            System.out.println(
                    "  passed in " + Duration.between(began, Instant.now()).toSeconds() + " s");
        }
        summarize(remark);
    }

    private void begin() {
        invariants.begin();
        availability.begin();
    }

    private void check(String after) throws IOException, InterruptedException {
        if (!availability.hasBegun()) {
            begin();
        }
        invariants.assertHold(after);
        availability.assertKept();
        identities.add(cluster.kubectl("get namespace kube-system -o jsonpath={.metadata.uid}"));
        assertThat(identities).as("a chain installs one cluster").hasSize(1);
        cluster.all().forEach(host -> ids.add(lab.hosts().onHost(host, "cat /var/lib/kubeone/cluster-id")));
        assertThat(ids).as("the IDs that the cluster's hosts have had").hasSize(1);
    }

    /** {@code .ci/run} adds the text to the chain's result. */
    private void summarize(String text) {
        LabCluster.write(lab.folder().resolve("summary"), text);
    }

    private String saveSupportBundle() {
        // The next chain replaces the cluster's directory.
        var bundle = Checkout.outputs()
                .resolve(chain + "-support-bundle-" + Instant.now().getEpochSecond() + ".zip");
        try {
            lab.client(
                            "support-bundle",
                            "--file",
                            bundle.toString(),
                            "-m",
                            cluster.manifest().toString())
                    .mustSucceed();
            return "Support bundle: " + bundle;
        } catch (RuntimeException | AssertionError e) {
            return "The support bundle could not be saved: " + e.getMessage();
        }
    }

    @Override
    public void close() {
        availability.close();
        invariants.close();
    }
}
