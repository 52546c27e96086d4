package dev.kubeone.steps.etcd.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberDataReaderTest {

    /** The start of a write-ahead log of etcd 3.6.5, whose member a0f969a578f3156b is in cluster 1697163416361145262. */
    private static final String WAL =
            "040000000000008408041000000000001f00000000000081080110fb93cda1051a1508ebaaccc7d7b4"
                    + "dafca00110aea7faefa9a4e2c617000e00000000000082080510a5b793d5061a0408001000";

    private static final String ID = Long.toUnsignedString(0xa0f969a578f3156bL);

    @Test
    void readsAStoppedMemberFromItsFiles() {
        var member = MemberDataReader.parse("cp-2", """
                generation=7
                index=695
                stored=[{"id":%s,"name":"cp-2"},{"id":5,"name":"cp-3","isLearner":true}]
                wal=%s
                peer={"header":{"cluster_id":"8","member_id":"1"},"leader":"1"}
                peer={"header":{"cluster_id":"8","member_id":"2"}}
                """.formatted(ID, WAL));

        assertThat(member.state())
                .contains(new MemberData.State("1697163416361145262", ID, false, 695, 0, Map.of(ID, "cp-2")));
        assertThat(member.generation()).isEqualTo(7);
        assertThat(member.led()).containsExactly(new MemberData.Led("8", "1"));
    }

    @Test
    void aHostWithoutDataHasNoProblem() {
        var member = MemberDataReader.parse("cp-2", "generation=0\nname=\npeerUrl=\n");

        assertThat(member.state()).isEmpty();
        assertThat(member.problem()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "wal=",
                "wal=00000000000000000000000000000000000000",
                "wal=ffffffffffffff7f00",
                "status=<html>",
                "generation=x"
            })
    void damagedOutputIsUnknown(String line) {
        var member = MemberDataReader.parse("cp-2", "index=5\n" + line + "\n");

        assertThat(member.state()).isEmpty();
        assertThat(member.problem()).isNotEmpty();
    }
}
