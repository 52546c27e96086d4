package dev.kubeone.steps.access;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificateList.Entry;
import dev.kubeone.model.pki.CertificateList.Unchecked;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.pki.PrintedCertificate;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.ScriptReport;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads the certificates on all hosts over SSH, without the Kubernetes API. */
public record HostCertificates(Hosts hosts) {
    private static final int PARALLEL = 16;
    private static final Command LIST = new Command(
            "list-certificates",
            Script.file("access/list-certificates.sh")
                    .with(PrintedCertificate.FUNCTIONS)
                    .text(),
            Map.of(),
            Duration.ofSeconds(20));

    public CertificateList list(KubeOneCluster manifest) throws InterruptedException {
        var lists = Parallel.map(PARALLEL, manifest.hosts(), this::read);
        return new CertificateList(
                manifest.name(),
                lists.stream().flatMap(list -> list.certificates().stream()).toList(),
                lists.stream().flatMap(list -> list.unchecked().stream()).toList());
    }

    private CertificateList read(HostConfig host) {
        var name = host.displayName();
        try {
            var result = hosts.session(HostAddresses.of(host)).run(LIST);
            return result.succeeded()
                    ? parse(name, result.stdout())
                    : unchecked(
                            name,
                            ScriptReport.failure("list the certificates", name, result)
                                    .why());
        } catch (HostException e) {
            return unchecked(name, HostFailures.of("list the certificates", e).why());
        }
    }

    private static CertificateList unchecked(String host, String reason) {
        return new CertificateList("", List.of(), List.of(new Unchecked(host, reason)));
    }

    static CertificateList parse(String host, String output) {
        var entries = new ArrayList<Entry>();
        var unchecked = new ArrayList<Unchecked>();
        for (var printed : PrintedCertificate.in(output)) {
            try {
                entries.add(entry(host, printed.name(), printed.parsed().orElseThrow(GeneralSecurityException::new)));
            } catch (GeneralSecurityException e) {
                unchecked.add(new Unchecked(host, printed.name() + " does not contain a valid certificate"));
            }
        }
        return new CertificateList("", entries, unchecked);
    }

    private static Entry entry(String host, String file, X509Certificate certificate) throws GeneralSecurityException {
        var names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of());
        return new Entry(
                host,
                file,
                certificate.getBasicConstraints() >= 0,
                certificate.getSubjectX500Principal().getName(),
                certificate.getIssuerX500Principal().getName(),
                names.stream()
                        .map(name -> name.get(1))
                        .filter(String.class::isInstance)
                        .map(Object::toString)
                        .toList(),
                certificate.getNotAfter().toInstant().toEpochMilli(),
                Sha256.hex(certificate.getEncoded()));
    }
}
