package dev.kubeone.steps.etcd.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
        var envelope = Message.parse(file);
        var checksum = new CRC32C();
        checksum.update(envelope.bytes(2));
        if (!envelope.numbers(1).equals(List.of(checksum.getValue()))) {
            throw new IllegalArgumentException("its checksum is wrong");
        }
        var snapshot = Message.parse(envelope.bytes(2));
        var metadata = Message.parse(snapshot.bytes(2));
        var configuration = Message.parse(metadata.bytes(1));
        return new RaftSnapshot(
                configuration.numbers(1).stream().map(Long::toHexString).toList(),
                members(new String(snapshot.bytes(1), StandardCharsets.UTF_8)));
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

    /** A Protocol Buffers message whose fields are all numbers or bytes. */
    private record Message(Map<Long, List<Long>> varints, Map<Long, byte[]> contents) {

        static Message parse(byte[] encoded) {
            var message = new Message(new TreeMap<>(), new TreeMap<>());
            var input = ByteBuffer.wrap(encoded);
            while (input.hasRemaining()) {
                var tag = varint(input);
                var value = varint(input);
                if ((tag & 7) == 0) {
                    message.varints
                            .computeIfAbsent(tag >>> 3, any -> new ArrayList<>())
                            .add(value);
                } else if ((tag & 7) == 2 && value >= 0 && value <= input.remaining()) {
                    var content = new byte[(int) value];
                    input.get(content);
                    message.contents.put(tag >>> 3, content);
                } else {
                    throw new IllegalArgumentException("it is truncated or malformed");
                }
            }
            return message;
        }

        private static long varint(ByteBuffer input) {
            var value = 0L;
            for (var shift = 0; shift < Long.SIZE && input.hasRemaining(); shift += 7) {
                var next = input.get();
                value |= (next & 0x7fL) << shift;
                if (next >= 0) {
                    return value;
                }
            }
            throw new IllegalArgumentException("it is truncated or malformed");
        }

        List<Long> numbers(long field) {
            return varints.getOrDefault(field, List.of());
        }

        byte[] bytes(long field) {
            return contents.getOrDefault(field, new byte[0]);
        }
    }
}
