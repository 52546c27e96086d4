package dev.kubeone.steps.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.testing.Tools;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The timer's decisions. The everyday chain runs it against real control planes. */
class UpkeepScriptsTest {
    private static final String CURL = """
            case ${*: -1} in
              */member/list) echo '{"members":[{"ID":"1","name":"cp-1","clientURLs":["https://192.0.2.11:2379"]}'"$OTHERS"']}' ;;
              */maintenance/status) echo '{"header":{"member_id":"1"},"dbSize":"1024000"}' ;;
              */lease/grant) [[ -z $TAKEN ]] ;;
              */lease/revoke) echo revoked >&2 ;;
              *2379/health*) echo '{"health":"true"}' ;;
              *"$DOWN"*) return 7 ;;
              */readyz) echo ok ;;
            esac""";

    /** A renewal is observed at its first command. */
    private static final String KUBEADM = "echo \"renewing: $(ls \"$HOST/run/control-plane-upkeep\")\" >&2; exit 0";

    private static final String KEPT = "/var/lib/kubeone-snapshots/";

    @TempDir
    private Path root;

    private ScratchHost host;

    @BeforeEach
    void describeAControlPlane() {
        host = new ScratchHost(root)
                .input("HOST", "$ROOT")
                .input("OTHERS", ",{\"ID\":\"2\",\"name\":\"cp-2\",\"clientURLs\":[\"https://192.0.2.12:2379\"]}")
                .input("TAKEN", "")
                .input("DOWN", "nothing")
                .command("curl", CURL)
                .command("kubectl", "[[ $* != *$DOWN* ]]")
                .command("kubeadm", KUBEADM)
                .command("sleep", "SECONDS=$((SECONDS + 1000))")
                .command("timeout", "true")
                .command(
                        "ctr",
                        "if [[ $* == *save* ]]; then head -c 1024000 /dev/zero >$HOST/var/lib/kubeone${*: -1}; fi")
                .file("/etc/kubernetes/manifests/etcd.yaml", "    image: registry.example/etcd:3.6.5-0\n")
                .file("/var/lib/kubeone/cluster", "demo\n");
        List.of("ca", "front-proxy-ca", "etcd/ca")
                .forEach(ca -> host.file("/etc/kubernetes/pki/" + ca + ".key", "key"));
        host.commands("mkdir -p $HOST/run/control-plane-upkeep");
    }

    @ParameterizedTest
    @CsvSource({"365, 31, false", "365, 29, true", "21, 8, false", "21, 6, true"})
    void renewsInTheLast30DaysOrTheLastThird(int lifeDays, int daysLeft, boolean renews) {
        assertThat(renewal(lifeDays, daysLeft))
                .isEqualTo((renews ? "renewing: renewing\nrevoked\n" : "") + "exit code 0");
        assertThat(root.resolve("run/control-plane-upkeep")).isEmptyDirectory();
    }

    @Test
    void aSingleControlPlaneRenews() {
        host.input("OTHERS", "").input("DOWN", "cp-");

        assertThat(renewal(365, 20)).startsWith("renewing");
    }

    @ParameterizedTest
    @CsvSource({
        "DOWN, 192.0.2.12:6443, another control plane is not healthy",
        "DOWN, kube-scheduler-cp-2, another control plane is not healthy",
        "TAKEN, true, etcd did not grant this host its turn"
    })
    void waitsForTheOtherControlPlanes(String input, String value, String why) {
        host.input(input, value);

        var output = renewal(365, 20);

        assertThat(output)
                .contains("postponed because " + why)
                .doesNotContain("renewing")
                .endsWith("exit code 0");
        assertThat(output.contains("revoked")).as("ended its own turn").isEqualTo(!input.equals("TAKEN"));
    }

    @ParameterizedTest
    @CsvSource({"WORKING, 1, false", "WAITING, 1, false", "RELEASED, 1, true", "WORKING, 4, true"})
    void givesWayToARunUntilItsLockExpires(String state, int minutesAgo, boolean renews) {
        lock(state, minutesAgo);

        assertThat(renewal(365, 20)).startsWith(renews ? "renewing" : "kubeone: postponed because a run has");
    }

    @ParameterizedTest
    @CsvSource({"trusted, true", "switched, true", "switching, false", "reverting, false"})
    void renewsOnlyBetweenThePhasesOfARotation(String state, boolean renews) {
        host.file("/etc/kubernetes/pki/kubeone/rotation/state", "ca " + state + "\n");

        assertThat(renewal(365, 20)).startsWith(renews ? "renewing" : "kubeone: postponed because a phase");
    }

    @Test
    void failsWithoutARestartIfTheKeyOfACaIsMissing() {
        host.file("/etc/kubernetes/pki/etcd/ca.key", "");

        assertThat(renewal(365, 20))
                .contains("etcd/ca.key")
                .doesNotContain("renewing")
                .endsWith("exit code 1");
    }

    @Test
    void takesOneSnapshotADayForRootAndKeepsFive() {
        olderSnapshots(5);
        lock("WAITING", 1);

        assertThat(snapshot(10_000_000, 5_000_000)).endsWith("exit code 0");
        assertThat(snapshot(10_000_000, 5_000_000)).isEqualTo("exit code 0");

        assertThat(snapshots())
                .hasSize(5)
                .startsWith("20200102T000000Z.db")
                .allMatch(name -> name.matches("\\d{8}T\\d{6}Z\\.db"));
        assertThat(host.commands("stat -c %a $HOST" + KEPT + " $HOST" + KEPT
                                + snapshots().get(4))
                        .lines())
                .containsExactly("700", "600");
    }

    @Test
    void snapshotsUseATenthOfTheDisk() {
        olderSnapshots(4);

        assertThat(snapshot(35_000, 5_000_000)).endsWith("exit code 0");

        assertThat(snapshots()).hasSize(3).startsWith("20200103T000000Z.db");
    }

    @Test
    void aFullDiskKeepsOnlyTheNewestSnapshotAndFailsTheTimer() {
        olderSnapshots(3);

        assertThat(snapshot(10_000_000, 1_500_500)).contains("less than 15%").endsWith("exit code 1");

        assertThat(snapshots()).containsExactly("20200103T000000Z.db");
    }

    @Test
    void aStoppedTimerIsDrift() {
        host = new ScratchHost(root);
        assertThat(host.observe(UpkeepCheck.UPKEEP).stopped()).isFalse();
        assertThat(host.file(UpkeepFiles.TIMER, "").observe(UpkeepCheck.UPKEEP).stopped())
                .isTrue();
    }

    private void lock(String state, int minutesAgo) {
        host.file("/var/lib/kubeone/run-lock", "{\"epoch\":1,\"state\":\"" + state + "\"}\n")
                .commands("touch -d '" + minutesAgo + " minutes ago' $HOST/var/lib/kubeone/run-lock");
    }

    private String renewal(int lifeDays, int daysLeft) {
        Tools.assume("openssl");
        host.commands("""
                set -e; cd $HOST; : >index
                printf '[ca]\\ndefault_ca=d\\n[d]\\ndatabase=index\\nnew_certs_dir=.\\nrand_serial=yes\\ndefault_md=sha256\\npolicy=p\\n[p]\\nCN=supplied\\n' >ca.cnf
                at() { date -u -d "$1 days" +%%Y%%m%%d%%H%%M%%SZ; }
                openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -subj /CN=api -out request
                openssl ca -batch -selfsign -config ca.cnf -keyfile key -in request -startdate $(at %d) -enddate $(at %d) \\
                  -out etc/kubernetes/pki/apiserver.crt
                """.formatted(daysLeft - lifeDays, daysLeft));
        return host.tryJob(UpkeepFiles.RENEWAL, Map.of());
    }

    private void olderSnapshots(int count) {
        for (var day = 1; day <= count; day++) {
            var path = KEPT + "2020010" + day + "T000000Z.db";
            host.file(path, "x".repeat(1_024_000)).commands("touch -d 2020-01-0" + day + " $HOST" + path);
        }
    }

    private String snapshot(int sizeKb, int freeKb) {
        return host.command("df", "printf 'header\\ndisk %d 0 %d\\n'".formatted(sizeKb, freeKb))
                .tryJob(UpkeepFiles.SNAPSHOT, Map.of());
    }

    private List<String> snapshots() {
        return host.commands("ls $HOST" + KEPT).lines().toList();
    }
}
