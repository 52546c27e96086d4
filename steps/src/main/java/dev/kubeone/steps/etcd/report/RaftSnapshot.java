package dev.kubeone.steps.etcd.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.steps.snapshots.Protobuf;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The two memberships in a {@code member/snap/*.snap} file: the voters that raft restarts with, and etcd's member list.
 * No API reports raft's voters.
 *
 * <p>Both describe the same moment, so they agree however old the file is, and whichever members joined or left since.
 * But etcd 3.6 can save the current list with the voters of an old log index while it replays its log. After the next
 * restart, it rejects the membership changes in between as duplicates, and every later snapshot has the wrong voters too.
 *
 * @param voters hexadecimal IDs
 */
record RaftSnapshot(List<String> voters, List<ListEntry> members) {

    /**
     * The field numbers are those of etcd's snap.proto and raft.proto.
     *
     * @throws IllegalArgumentException if the file is damaged
     */
    static RaftSnapshot parse(byte[] file) {
        var envelope = new Protobuf(ByteBuffer.wrap(file));
        var snapshot = envelope.field(2);
        var checksum = new CRC32C();
        checksum.update(snapshot.bytes());
        if (!envelope.numbers(1).equals(List.of(checksum.getValue()))) {
            throw new IllegalArgumentException("its checksum is wrong");
        }
        var configuration = snapshot.field(2).field(1);
        return new RaftSnapshot(
                configuration.numbers(1).stream().map(Long::toHexString).toList(),
                members(snapshot.field(1).text()));
    }

    private static List<ListEntry> members(String store) {
        return EtcdJson.parse(store).at("/Root/Children/0/Children/members/Children").properties().stream()
                .map(member -> new ListEntry(
                        member.getKey(),
                        attributes(member.getValue(), "attributes").path("name").asText(),
                        List.of(),
                        List.of(),
                        attributes(member.getValue(), "raftAttributes")
                                .path("isLearner")
                                .asBoolean()))
                .toList();
    }

    private static JsonNode attributes(JsonNode member, String kind) {
        return EtcdJson.parse(member.at("/Children/" + kind + "/Value").asText());
    }

    /**
     * Describes how the voters differ from the member list. A snapshot without a list has nothing to compare.
     *
     * @param isMember whether an ID is still in the member list; a missing voter that has left since does no harm
     */
    List<String> differences(Predicate<String> isMember) {
        var ids = members.stream().map(ListEntry::id).toList();
        var missing = members.stream()
                .filter(member -> !member.learner() && !voters.contains(member.id()) && isMember.test(member.id()))
                .map(member -> (member.name().isEmpty() ? member.id() : member.name()) + " has no vote");
        var removed = voters.stream()
                .filter(id -> !ids.isEmpty() && !ids.contains(id))
                .map(id -> "the removed member " + id + " has a vote");
        return Stream.concat(missing, removed).sorted().toList();
    }
}
