package dev.kubeone.client.command;

import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects one etcd member or all of them. */
final class EtcdMemberArgument extends CommandPart {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "MEMBER",
            description = "Member name, host or hexadecimal ID.")
    private String member = "";

    @Option(names = "--all", description = "Select all members.")
    private boolean all;

    /** Returns the member, or "" for all. */
    String selected() {
        if (all != member.isEmpty()) {
            throw invalid(all ? "a member name and --all are mutually exclusive" : "specify a member name or --all");
        }
        return member;
    }
}
