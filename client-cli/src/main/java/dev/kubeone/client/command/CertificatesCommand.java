package dev.kubeone.client.command;

import picocli.CommandLine.Command;

@Command(
        name = "certificates",
        description = "List or renew the cluster's certificates.",
        subcommands = {CertificatesListCommand.class, CertificatesRenewCommand.class},
        footer = {"", "Example:", "  kubeone-client certificates list -m kubeone.yaml"})
final class CertificatesCommand extends GroupCommand {}
