package dev.kubeone.client.command;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Selects one etcd member or all of them. */
final class EtcdMemberArgument {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "",
            paramLabel = "MEMBER",
            description = "Member name, host or hexadecimal ID.")
    private String member;

    @Option(names = "--all", description = "Select all members.")
    private boolean all;

    /** Returns the member, or "" for all. */
    String selected() {
        if (all != member.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    all ? "a member name and --all are mutually exclusive" : "specify a member name or --all");
        }
        return member;
    }
}
