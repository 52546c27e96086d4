package dev.kubeone.client.text;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdStatus;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;

/** An entry of {@code etcd members}. Scripts written for KubeOne rely on its fields, columns and decimal ID. */
public record ListedMember(
        @JsonProperty("ID") BigInteger id,
        @JsonProperty("Name") String name,
        @JsonProperty("PeerURLs") List<String> peerUrls,
        @JsonProperty("ClientURLs") List<String> clientUrls,
        @JsonProperty("IsLearner") boolean learner,
        @JsonProperty("Alarms") List<String> alarms) {

    /** Returns the members ordered by ID, as etcd lists them. */
    public static List<ListedMember> of(EtcdStatus status) {
        return status.listed("list the etcd members").stream()
                .map(member -> new ListedMember(
                        new BigInteger(member.id(), 16),
                        member.name(),
                        member.peerUrls(),
                        member.clientUrls(),
                        !member.votes(),
                        status.alarms().stream()
                                .filter(alarm -> alarm.memberId().equals(member.id()))
                                .map(EtcdAlarm::type)
                                .toList()))
                .sorted(Comparator.comparing(ListedMember::id))
                .toList();
    }

    public static List<String> lines(List<ListedMember> members) {
        var table = new Table("ID", "NAME", "PEER-URLS", "CLIENT-URLS", "IS-LEARNER", "ALARMS");
        members.forEach(member -> table.row(
                member.id().toString(),
                member.name(),
                list(member.peerUrls()),
                list(member.clientUrls()),
                String.valueOf(member.learner()),
                list(member.alarms())));
        return table.lines();
    }

    private static String list(List<String> items) {
        return "[" + String.join(" ", items) + "]";
    }
}
