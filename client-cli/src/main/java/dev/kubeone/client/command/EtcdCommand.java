package dev.kubeone.client.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "etcd",
        description = "Show the etcdctl command for an etcd operation.",
        footer = {"", "Example:", "  kubeone-client etcd members"})
@SuppressWarnings("DoNotCallSuggester") // picocli calls these methods
final class EtcdCommand {
    private static final String ANY_POD = "\"$(kubectl -n kube-system get pod -l component=etcd -o name | head -n 1)\"";
    private static final String PKI = "/etc/kubernetes/pki/etcd/";
    private static final String SNAPSHOT = "/var/lib/etcd/snapshot.db";

    @Command(name = "members", description = "Show the command that lists the members.")
    int members(
            @Option(
                            names = {"-o", "--output"},
                            defaultValue = "table",
                            paramLabel = "FORMAT",
                            description = "Output format: table or json.")
                    String format) {
        var command = etcdctl(ANY_POD, "member list -w " + (format.equals("json") ? "json" : "table"));
        throw Unsupported.of("list the etcd members", "etcd members", "run: " + command);
    }

    @Command(name = "disarm", description = "Show the command that disarms alarms.")
    int disarm(
            @Parameters(arity = "0..1", defaultValue = "", paramLabel = "MEMBER", description = "Member name.")
                    String member,
            @Option(names = "--all", description = "Select all members.") boolean all) {
        var pod = all || member.isEmpty() ? ANY_POD : "etcd-" + member;
        throw Unsupported.of(
                "disarm etcd alarms", "etcd disarm", "to disarm all members, run: " + etcdctl(pod, "alarm disarm"));
    }

    @Command(name = "defragment", description = "Show the command that defragments a member.")
    int defragment(@Parameters(paramLabel = "MEMBER", description = "Member name.") String member) {
        throw Unsupported.of("defragment " + member, "etcd defragment", "run: " + etcdctl("etcd-" + member, "defrag"));
    }

    @Command(name = "snapshot", description = "Show the command that saves a snapshot.")
    int snapshot(@Parameters(paramLabel = "FILE", description = "Snapshot file.") String file) {
        throw Unsupported.of(
                "save an etcd snapshot",
                "etcd snapshot",
                "save it on the first control plane node, then move " + SNAPSHOT + " from that node to " + file + ": "
                        + etcdctl(ANY_POD, "snapshot save " + SNAPSHOT));
    }

    private static String etcdctl(String pod, String arguments) {
        return "kubectl -n kube-system exec " + pod + " -- etcdctl --cacert " + PKI + "ca.crt --cert " + PKI
                + "peer.crt --key " + PKI + "peer.key " + arguments;
    }
}
