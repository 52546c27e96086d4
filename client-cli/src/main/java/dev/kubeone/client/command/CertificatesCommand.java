package dev.kubeone.client.command;

import picocli.CommandLine.Command;

@Command(
        name = "certificates",
        description = "Show how to renew the control plane certificates.",
        footer = {"", "Example:", "  kubeone-client certificates renew"})
final class CertificatesCommand {
    @Command(name = "renew", description = "Show the command that renews all control plane certificates.")
    @SuppressWarnings("DoNotCallSuggester") // called by picocli
    int renew() {
        throw Unsupported.of(
                "renew the certificates",
                "certificates renew",
                "apply renews certificates that expire within 30 days. To renew all, on one control plane host at a "
                        + "time, run sudo kubeadm certs renew all, then restart the static pods by moving their "
                        + "manifests out of /etc/kubernetes/manifests for 20 seconds");
    }
}
