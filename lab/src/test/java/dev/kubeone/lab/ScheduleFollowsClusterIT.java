package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedSite.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Tier;
import io.temporal.api.common.v1.Header;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A schedule never reverts what a run has changed. Each test leaves the cluster with a working schedule. */
@NeedsLab
@ResourceLock(LabHosts.USUAL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Tier.NIGHTLY)
class ScheduleFollowsClusterIT {
    private SimulatedSite site;

    @BeforeAll
    void aClusterHasASchedule(@TempDir Path folder) {
        site = new SimulatedSite(folder);
        site.startWorker("signatures");
        site.client("apply", "-y").mustSucceed();
        site.client("schedule", "create", "--every", "300d", "--fix", "labels,addons")
                .mustSucceed();
    }

    @AfterAll
    void stop() {
        site.close();
    }

    @Test
    @Order(1)
    void aFiringKeepsTheAddonThatADetachedApplyHasAdded() throws IOException {
        site.allow("ana", "kubeone:approve");
        site.addAddon("second");
        site.as("ana", "apply", "-y", "--detach").mustSucceed();
        site.awaitRun();

        site.fire();

        site.client("drift").mustSucceed();
        var schedule = site.json("schedule", "describe", CLUSTER);
        assertThat(schedule.at("/lastFiring/outcome").asText()).isEqualTo("NOTHING_TO_DO");
        assertThat(schedule.at("/manifest/signedBy").asText()).endsWith("@ana");
        assertThat(schedule.at("/fix").asText()).isEqualTo("labels, addons");
        assertThat(schedule.at("/rhythm").asText()).isEqualTo("every 300d");
        assertThat(schedule.at("/attention").asText()).isEmpty();
    }

    @Test
    @Order(2)
    void afterATerminatedRunFiringsChangeNothingUntilTheScheduleIsUpdated() throws IOException {
        site.addAddon("third");
        site.setFault("facts: {sysctl.net.ipv4.ip_forward: \"0\"}\nfailing: {PrepareOs: {}}\n");
        assertThat(site.client("apply", "-y").code()).isEqualTo(23);
        site.fire();
        assertThat(outcome()).as("while the run is open").isEqualTo("SKIPPED");
        site.client("cancel", CLUSTER, "--now", "--reason", "a test").mustSucceed();
        site.setFault("");

        site.fire();

        assertThat(site.client("schedule", "describe", CLUSTER).output())
                .contains("last outcome: refused", "outdated, so nothing was changed", "has not succeeded")
                .contains("Needs attention", "kubeone-client schedule update");
        site.client("schedule", "update", "--cron", "0 3 29 2 *").mustSucceed();
        site.fire();
        assertThat(site.client("schedule", "list").output())
                .containsPattern("prod +at \"0 3 29 2 \\*\" UTC +active +labels, addons .* done ");
    }

    @Test
    @Order(3)
    void aUserWhoMayNotApproveDoesNotUpdateAScheduleThatFixes() throws IOException {
        site.allow("bob", "kubeone:operate");
        var earlier = site.schedule().request().orElseThrow().run();
        site.addAddon("fourth");
        site.client("apply", "-y").mustSucceed();
        site.startUnapproved("bob", earlier.with(earlier.options().and(new Loss.Accepted(Set.of(Loss.changes)))));
        site.client("approve", CLUSTER, "-y").mustSucceed();
        site.awaitRun();

        site.fire();

        assertThat(site.json("schedule", "describe", CLUSTER)
                        .at("/lastFiring/message")
                        .asText())
                .contains("outdated, so nothing was changed", "of bob is not currently authorized for kubeone:approve");
        assertThat(site.client("apply", "-y").mustSucceed().output())
                .contains("The schedule of prod now uses this manifest.");
    }

    @Test
    @Order(4)
    void aRunsSignatureCoversOnlyTheScheduleThatTheWorkerWrote() throws IOException {
        site.client("apply", "-y").mustSucceed();
        var good = site.schedule();
        var run = good.request().orElseThrow().run();
        var fixingMore = run.with(run.options().withFix(EnumSet.of(DriftKind.os)));
        site.editSchedule(now -> now.withRun(fixingMore, Instant.now()).withHeader(good.header()));
        site.fire();
        assertThat(site.client("schedule", "describe", CLUSTER).output())
                .contains("last outcome: failed", "the schedule was modified", "kubeone-client sign prod");
        assertThat(site.client("apply", "-y").mustSucceed().output())
                .as("an apply does not authorize the edit")
                .contains("a worker rejected the schedule's signature");

        var withoutVoucher =
                Header.newBuilder(good.header()).removeFields("kubeone-voucher").build();
        site.editSchedule(now -> now.withRun(run, Instant.now()).withHeader(withoutVoucher));
        site.fire();
        assertThat(site.json("schedule", "describe", CLUSTER)
                        .at("/lastFiring/message")
                        .asText())
                .contains("the signature is for a start, not for schedule");

        site.client("schedule", "update").mustSucceed();
    }

    @Test
    @Order(5)
    void anUpgradeUpdatesAPausedScheduleAndLeavesItPaused() throws IOException {
        site.client("schedule", "pause", CLUSTER).mustSucceed();
        site.setVersion("1.34.4");
        site.client("start-upgrade", "-y").mustSucceed();

        site.fire();

        var schedule = site.json("schedule", "describe", CLUSTER);
        assertThat(schedule.at("/paused").asBoolean()).isTrue();
        assertThat(schedule.at("/lastFiring/outcome").asText()).isEqualTo("NOTHING_TO_DO");
    }

    private String outcome() throws IOException {
        return site.json("schedule", "describe", CLUSTER)
                .at("/lastFiring/outcome")
                .asText();
    }
}
