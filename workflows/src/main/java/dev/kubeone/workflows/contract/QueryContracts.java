package dev.kubeone.workflows.contract;

import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.imports.ImportAnswer;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.model.support.SupportAnswer;
import dev.kubeone.model.support.SupportRequest;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** The workflows that answer one request of a client, without a plan. */
public final class QueryContracts {
    private QueryContracts() {}

    /** Handles one request about backups. It does not lock the cluster. */
    @WorkflowInterface
    public interface BackupWorkflow {

        @WorkflowMethod
        BackupAnswer handle(BackupRequest request);
    }

    /** Lists the certificates on a cluster's hosts without locking the cluster. */
    @WorkflowInterface
    public interface CertificatesWorkflow {
        @WorkflowMethod
        CertificateList list(CertificatesRequest request);
    }

    /** Issues a client certificate. Its history records who requested which identity. */
    @WorkflowInterface
    public interface ClientCertificateWorkflow {
        @WorkflowMethod
        ClientCertificateAnswer issue(ClientCertificateRequest request);
    }

    /** Defragments one etcd member. */
    @WorkflowInterface
    public interface EtcdDefragmentWorkflow {
        @WorkflowMethod
        Defragmented defragment(DefragmentRequest request);
    }

    /** Disarms etcd alarms. */
    @WorkflowInterface
    public interface EtcdDisarmWorkflow {
        @WorkflowMethod
        Disarmed disarm(DisarmRequest request);
    }

    /** Reports the state of a cluster's etcd members without locking the cluster. */
    @WorkflowInterface
    public interface EtcdStatusWorkflow {
        @WorkflowMethod
        EtcdStatus status(EtcdStatusRequest request);
    }

    /** Checks the health of a cluster without locking it. */
    @WorkflowInterface
    public interface HealthWorkflow {
        @WorkflowMethod
        ClusterHealth health(HealthRequest request);
    }

    /** Records the host keys that a user has confirmed, and returns those that are still unknown. */
    @WorkflowInterface
    public interface HostKeysWorkflow {

        @WorkflowMethod
        HostKeysAnswer hostKeys(HostKeysRequest request);
    }

    /** Reads the settings of a running cluster for one client. */
    @WorkflowInterface
    public interface ImportWorkflow {
        @WorkflowMethod
        ImportAnswer read(ImportRequest request);
    }

    /** Fetches the admin kubeconfig for one client. */
    @WorkflowInterface
    public interface KubeconfigWorkflow {
        @WorkflowMethod
        KubeconfigAnswer kubeconfig(KubeconfigRequest request);
    }

    /** Resolves the name of a cluster for a client. It contacts no host. */
    @WorkflowInterface
    public interface LookupWorkflow {
        @WorkflowMethod
        LookupAnswer lookUp(LookupRequest request);
    }

    /** Lists a cluster's MachineDeployments and optionally changes one. The requester is recorded. */
    @WorkflowInterface
    public interface MachinesWorkflow {
        @WorkflowMethod
        MachinesAnswer machines(MachinesRequest request);
    }

    /** Fetches a cluster's CAs and keys for one client. */
    @WorkflowInterface
    public interface PkiArchiveWorkflow {
        @WorkflowMethod
        PkiArchiveAnswer archive(PkiArchiveRequest request);
    }

    /** Rehearses a run against simulated hosts. It may observe real hosts, but does not lock or change the cluster. */
    @WorkflowInterface
    public interface RehearseWorkflow {
        @WorkflowMethod
        Rehearsal rehearse(RehearsalRequest request);
    }

    /** Fetches one part of a support bundle for one client. */
    @WorkflowInterface
    public interface SupportWorkflow {
        @WorkflowMethod
        SupportAnswer collect(SupportRequest request);
    }

    /** Fetches the worker's public key, which clients use to encrypt secrets. */
    @WorkflowInterface
    public interface WorkerKeyWorkflow {
        @WorkflowMethod
        WorkerFacts workerKey();
    }
}
