package dev.kubeone.client.command;

import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.run.WorkerRequest;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Table;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "certificates",
        description = "List or renew the cluster's certificates.",
        subcommands = CertificatesRenewCommand.class,
        footer = {"", "Example:", "  kubeone-client certificates list -m kubeone.yaml"})
final class CertificatesCommand extends GroupCommand {

    @Override
    List<String> order() {
        return List.of("list", "renew");
    }

    @Command(
            name = "list",
            description = {
                "List the certificates in the files and kubeconfigs of every host.",
                "Works without the Kubernetes API. Exits with 14 if a host or file could not be read."
            },
            footer = {"", "Example:", "  kubeone-client certificates list -m kubeone.yaml"})
    int list(@Mixin QueryOptions options) {
        return options.run((manifest, server) -> show(options.screen(), server, manifest));
    }

    private int show(Screen screen, Server server, KubeOneCluster manifest) {
        var list = WorkerRequest.start(
                        server,
                        WorkflowTypes.CERTIFICATES,
                        "list the certificates",
                        manifest.name(),
                        new CertificatesRequest(manifest))
                .result(CertificateList.class);
        var table = new Table("HOST", "FILE", "EXPIRES", "LEFT", "SUBJECT", "ISSUER", "NAMES");
        for (var entry : list.certificates()) {
            var left = Duration.ofMillis(entry.expiresAtMs() - screen.nowMs());
            table.row(
                    entry.host(),
                    printable(entry.file()),
                    UtcTime.text(entry.expiresAtMs()),
                    left.isNegative() ? "expired" : left.toDays() + "d",
                    printable(entry.subject())
                            + (entry.ca() ? " (CA " + entry.sha256().substring(0, 8) + ")" : ""),
                    printable(entry.issuer()),
                    printable(String.join(",", entry.names())));
        }
        screen.answer(list, table.isEmpty() ? List.of("No certificates found.") : table.lines());
        list.unchecked()
                .forEach(unchecked ->
                        warn("could not check " + unchecked.host() + ": " + printable(unchecked.reason())));
        return list.unchecked().isEmpty() ? 0 : FailureKind.HOST_UNREACHABLE.exitCode();
    }

    /** A certificate's names could contain terminal control codes. */
    private static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
