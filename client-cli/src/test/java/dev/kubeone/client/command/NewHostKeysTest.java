package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.run.HostKeyRequests;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.model.messages.NewHostKey;
import dev.kubeone.workflows.orchestration.QueryWorkflows.WorkerKeyWorkflowImpl;
import io.temporal.worker.WorkerFactory;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the first contact with hosts whose keys the worker does not know. */
final class NewHostKeysTest extends CommandCase {
    private static final NewHostKey BASTION = new NewHostKey("bastion b", "b", 22, "ssh-ed25519 SHA256:one");
    private static final NewHostKey HOST = new NewHostKey("cp-1", "192.0.2.11", 22, "ssh-ed25519 SHA256:two");

    @Test
    void recordsExactlyTheKeysThatWereShownAndConfirmed() {
        unknown(BASTION, HOST);
        answer("yes\nyes\n");

        assertThat(run("plan")).isZero();

        assertThat(err()).contains("cp-1 (192.0.2.11 port 22)  ssh-ed25519 SHA256:two", "Trust these keys?");
        assertThat(hostKeys.confirmed).containsExactly(List.of(), List.of(BASTION), List.of(HOST));
    }

    @Test
    void approvingThePlanInAdvanceDoesNotAcceptKeys() {
        unknown(HOST);
        answer("no\n");

        assertThat(run("apply", "-y")).isEqualTo(13);

        assertThat(hostKeys.confirmed).containsExactly(List.of());
        assertThat(cluster.ran).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan", "drift", "kubeconfig -m kubeone.yaml", "start-reset", "rehearse"})
    void theFlagAcceptsKeysWithoutATerminal(String command) {
        unknown(HOST);

        run((command + " --accept-new-host-keys").split(" "));

        assertThat(err()).contains("SHA256:two").doesNotContain("Trust these keys?");
        assertThat(out()).doesNotContain("SHA256:two");
        assertThat(hostKeys.confirmed).containsExactly(List.of(), List.of(HOST));
    }

    @Test
    void acceptsNothingWithoutATerminalOrTheFlag() {
        unknown(HOST);

        run("plan");

        assertThat(hostKeys.confirmed).isEmpty();
    }

    @Test
    void reportsThatTheWorkerForbidsNewKeys() {
        hostKeys.answers.add(new HostKeysAnswer(List.of(HOST), true));

        assertThat(run("apply", "-y", "--accept-new-host-keys")).isEqualTo(13);

        assertThat(err()).contains("cp-1", "KUBEONE_ACCEPT_NEW_HOST_KEYS=false");
        assertThat(hostKeys.confirmed).containsExactly(List.of());
    }

    @Test
    void givesUpOnAWorkerOfAnOlderVersion() {
        var factory = WorkerFactory.newInstance(temporal.getWorkflowClient());
        factory.newWorker("older").registerWorkflowImplementationTypes(WorkerKeyWorkflowImpl.class);
        factory.start();
        try (var server = new Server(server().client(), "test", "", false, "older", factory::shutdownNow)) {
            assertThat(new HostKeyRequests(server).send("prod", new HostKeysRequest(List.of(), List.of()), true))
                    .isEmpty();
        }
    }

    private void unknown(NewHostKey... rounds) {
        cluster.plans(Samples.plan());
        Arrays.stream(rounds).forEach(key -> hostKeys.answers.add(new HostKeysAnswer(List.of(key), false)));
    }
}
