package dev.kubeone.client.dialogue;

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

/** Shows the certificates of a cluster. */
public record CertificatesDialogue(Screen screen, Server server) {

    /** Returns the exit code. */
    public int list(KubeOneCluster manifest) {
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
                .forEach(unchecked -> screen.around()
                        .err()
                        .println(
                                "warning: could not check " + unchecked.host() + ": " + printable(unchecked.reason())));
        return list.unchecked().isEmpty() ? 0 : FailureKind.HOST_UNREACHABLE.exitCode();
    }

    /** A certificate's names could contain terminal control codes. */
    private static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
