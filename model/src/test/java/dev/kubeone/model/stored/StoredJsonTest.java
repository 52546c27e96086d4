package dev.kubeone.model.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.model.run.StepStatus;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Each test reads what its format was the last one to write or to lack. */
class StoredJsonTest {
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new StoredJson())
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .build();

    @Test
    void format1HasDriftAsSentencesAndStepsWithoutKindOrSubject() throws IOException {
        var api = JSON.readValue("{addonDrift: {dns: ['a is missing', 'x is 1, not 2']}}", ApiFacts.class);
        assertThat(Difference.sentences(api.driftOf("dns"))).isEqualTo("a is missing; x is 1, not 2");

        var gate = JSON.readValue("{name: 'CheckControlPlane', host: 'cp-1'}", PlannedStep.class);
        assertThat(gate.kind()).isEqualTo(StepKind.GATE);
        assertThat(gate.subject()).isEqualTo(new Subject(Subject.Kind.HOST, "cp-1"));
        var work = JSON.readValue("{name: 'ApplyAddons', host: 'cluster'}", StepStatus.class);
        assertThat(work.kind()).isEqualTo(StepKind.WORK);
        assertThat(work.subject()).isEqualTo(Subject.WHOLE_CLUSTER);
        assertThat(JSON.readValue("{}", KubeOneCluster.class).hostPolicy()).isEqualTo(HostPolicy.DEFAULT);
    }

    @Test
    void format2HasFactsWithAKind() throws IOException {
        var host = JSON.readValue("{foreign: [{kind: 'SWAP', what: '/dev/sdb'}]}", HostFacts.class);
        assertThat(host.checks()).containsExactly(CheckFact.of("os.swap", "/dev/sdb", ""));
    }

    @Test
    void format3LacksTheRebootLimitTheJournalAndTheClusterOfABackup() throws IOException {
        var manifest = JSON.readValue("{upgrade: {maxUnavailable: '2'}}", KubeOneCluster.class);
        assertThat(manifest.upgrade().rebootMinutes()).isEqualTo(20);
        assertThat(manifest.upgrade().maxUnavailable()).isEqualTo("2");
        assertThat(manifest.journald().systemMaxUse()).isEqualTo("5G");
        assertThat(JSON.readValue("{name: 'b'}", Backup.class).clusterUid()).isEmpty();
    }

    @Test
    void format4MayLackTheBatchesOfAPlan() throws IOException {
        assertThat(JSON.readValue("{kind: 'UPGRADE'}", Plan.class).rollout()).isEqualTo(BatchPolicy.NONE);
    }

    @Test
    void format5LacksFormerHostsAndSudoPasswords() throws IOException {
        assertThat(JSON.readValue("{hosts: []}", ClusterFacts.class).former()).isEqualTo(FormerHosts.NONE);
        assertThat(JSON.readValue("{publicAddress: 'a'}", HostConfig.class).sudoPassword())
                .isEmpty();
    }

    @Test
    void format6OmitsWhatIsOffAndThatStaysOff() throws IOException {
        var manifest = JSON.readValue(
                "{apiEndpoint: {}, features: {metricsServer: {}}, controlPlane: {hosts: [{}]}}", KubeOneCluster.class);
        assertThat(manifest.features().metricsServer().enable()).isFalse();
        assertThat(manifest.apiEndpoint().watchdog()).isNull();
        assertThat(manifest.leader().local()).isTrue();
        assertThat(manifest.leader().taints()).isEmpty();
        assertThat(manifest.backupRecipients()).isEmpty();
    }
}
