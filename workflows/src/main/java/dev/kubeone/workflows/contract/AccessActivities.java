package dev.kubeone.workflows.contract;

import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.imports.ImportAnswer;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import io.temporal.activity.ActivityInterface;

/** Activities that give an operator access to a cluster or report its health. None of them modifies the cluster. */
@ActivityInterface
public interface AccessActivities {
    /** Returns the cluster's CAs and keys, encrypted for the requesting client. */
    PkiArchiveAnswer readPkiArchive(PkiArchiveRequest request);

    /** Signs a client's public key with the cluster's CA. */
    ClientCertificateAnswer signClientCertificate(ClientCertificateRequest request);

    /** Unreachable hosts are part of the result, not failures. */
    CertificateList listCertificates(CertificatesRequest request);

    /** Checks the cluster. Unreachable hosts and an unavailable API are part of the result, not failures. */
    ClusterHealth observeHealth(HealthRequest request);

    /** Returns what the manifest lacks to describe the running cluster, encrypted for the requesting client. */
    ImportAnswer importCluster(ImportRequest request);
}
