package dev.kubeone.steps.etcd.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.etcd.report.MemberReport;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberDataReaderTest {

    @Test
    void readsAStoppedMemberFromItsCopy() {
        var member = read("""
                etcd.generation=7
                etcd.members=[{"id":18446744073709551615,"name":"cp-2"},{"id":5,"name":"cp-3","isLearner":true}]
                etcd.copy.cluster=c1
                etcd.copy.member=ffffffffffffffff
                etcd.copy.index=695
                etcd.peer={"header":{"cluster_id":"193","member_id":"10"},"leader":"10"}
                etcd.peer={"header":{"cluster_id":"193","member_id":"2"}}
                """);

        var id = "ffffffffffffffff";
        assertThat(member.state()).contains(new MemberData.State("c1", id, false, 695, 0, Map.of(id, "cp-2")));
        assertThat(member.generation()).isEqualTo(7);
        assertThat(member.led()).containsExactly(new MemberData.Led("c1", "a"));
    }

    @Test
    void aHostWithoutDataHasNoProblem() {
        var member = read("etcd.generation=0\netcd.name=\netcd.peerUrl=\n");

        assertThat(member.state()).isEmpty();
        assertThat(member.problem()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcd.status=<html>\netcd.members=<html>",
                "etcd.members=[{}]\netcd.copy.index=",
                "etcd.members=warning [{}]\netcd.copy.index=5",
                "etcd.generation=x"
            })
    void damagedOutputIsUnknown(String lines) {
        var member = read("etcd.generation=0\n" + lines);

        assertThat(member.state()).isEmpty();
        assertThat(member.problem()).isNotEmpty();
    }

    private static MemberData read(String output) {
        return MemberDataReader.of("cp-2", MemberReport.of(output));
    }
}
