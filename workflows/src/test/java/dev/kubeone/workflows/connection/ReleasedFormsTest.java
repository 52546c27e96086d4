package dev.kubeone.workflows.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import io.temporal.api.common.v1.Payload;
import org.junit.jupiter.api.Test;

/** Payloads in the form that released versions stored. */
class ReleasedFormsTest {
    @Test
    void legacyFactsBecomeFactsOfChecks() {
        var facts = read("""
                {"host": "cp-1", "foreign": [{"kind": "SWAP", "what": "/dev/zram0", "detail": "zramswap.service"}, {"kind": "KUBELET"}]}""", HostFacts.class);

        assertThat(facts.checks())
                .containsExactly(
                        CheckFact.of("os.swap", "/dev/zram0", "zramswap.service"),
                        CheckFact.of("kubelet.failure", "", ""));
        assertThat(read(json(facts), HostFacts.class)).isEqualTo(facts);
    }

    @Test
    void closedPortsBecomeFactsOfTheFirewallCheck() {
        var ports = read("""
                {"byHost": {"w-1": [{"kind": "CLOSED", "what": "10250", "detail": "no answer"}]}}""", ClosedPorts.class);

        assertThat(ports.byHost().get("w-1")).containsExactly(CheckFact.of("firewall.closed", "10250", "no answer"));
    }

    @Test
    void theOptionsOfAResetStayFlatFields() {
        var options = RunOptions.of(new RunKind.ResetOptions(true, false, false, false));

        assertThat(json(options)).isEqualTo("{\"removeBinaries\":true}");
        assertThat(read("{\"removeBinaries\": true, \"keepMachines\": false}", RunOptions.class))
                .isEqualTo(options);
        assertThat(read("{\"keepMachines\": true}", RunOptions.class).as(RunKind.ResetOptions.class))
                .isEqualTo(new RunKind.ResetOptions(false, true, false, false));
        assertThat(read("{}", RunOptions.class)).isEqualTo(RunOptions.NONE);
    }

    private static String json(Object value) {
        return WorkflowJson.dataConverter()
                .toPayload(value)
                .orElseThrow()
                .getData()
                .toStringUtf8();
    }

    private static <T> T read(String json, Class<T> type) {
        var payload = Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8("json/plain"))
                .setData(ByteString.copyFromUtf8(json));
        return WorkflowJson.dataConverter().fromPayload(payload.build(), type, type);
    }
}
