package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.imports.ImportAnswer;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import dev.kubeone.model.support.SupportAnswer;
import dev.kubeone.model.support.SupportRequest;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.workflows.contract.CertificatesWorkflow;
import dev.kubeone.workflows.contract.ClientCertificateWorkflow;
import dev.kubeone.workflows.contract.EtcdDisarmWorkflow;
import dev.kubeone.workflows.contract.EtcdStatusWorkflow;
import dev.kubeone.workflows.contract.HealthWorkflow;
import dev.kubeone.workflows.contract.ImportWorkflow;
import dev.kubeone.workflows.contract.LookupWorkflow;
import dev.kubeone.workflows.contract.PkiArchiveWorkflow;
import dev.kubeone.workflows.contract.RecordActivities;
import dev.kubeone.workflows.contract.SupportActivities;
import dev.kubeone.workflows.contract.SupportWorkflow;
import dev.kubeone.workflows.contract.WorkerKeyWorkflow;
import io.temporal.workflow.Async;

/** The workflows that return the result of one activity. */
public final class QueryWorkflows {
    private QueryWorkflows() {}

    public static final class CertificatesWorkflowImpl implements CertificatesWorkflow {
        @Override
        public CertificateList list(CertificatesRequest request) {
            return AccessCall.result(
                    "list the certificates", access -> Async.function(access::listCertificates, request));
        }
    }

    public static final class ClientCertificateWorkflowImpl implements ClientCertificateWorkflow {
        @Override
        public ClientCertificateAnswer issue(ClientCertificateRequest request) {
            return AccessCall.result(
                    "sign a client certificate", access -> Async.function(access::signClientCertificate, request));
        }
    }

    public static final class EtcdDisarmWorkflowImpl implements EtcdDisarmWorkflow {
        @Override
        public Disarmed disarm(DisarmRequest request) {
            return EtcdCall.result("disarm etcd alarms", etcd -> Async.function(etcd::disarmEtcdAlarms, request));
        }
    }

    public static final class EtcdStatusWorkflowImpl implements EtcdStatusWorkflow {
        @Override
        public EtcdStatus status(EtcdStatusRequest request) {
            return EtcdCall.result("check etcd", etcd -> Async.function(etcd::observeEtcd, request));
        }
    }

    public static final class HealthWorkflowImpl implements HealthWorkflow {
        @Override
        public ClusterHealth health(HealthRequest request) {
            return AccessCall.result("check health", access -> Async.function(access::observeHealth, request));
        }
    }

    public static final class ImportWorkflowImpl implements ImportWorkflow {
        @Override
        public ImportAnswer read(ImportRequest request) {
            return AccessCall.result("read the settings", access -> Async.function(access::importCluster, request));
        }
    }

    public static final class LookupWorkflowImpl implements LookupWorkflow {
        @Override
        public LookupAnswer lookUp(LookupRequest request) {
            return AccessCall.result(
                    RecordActivities.class,
                    "find the cluster",
                    records -> Async.function(records::lookUpCluster, request));
        }
    }

    public static final class PkiArchiveWorkflowImpl implements PkiArchiveWorkflow {
        @Override
        public PkiArchiveAnswer archive(PkiArchiveRequest request) {
            return AccessCall.result(
                    "read the CAs and keys", access -> Async.function(access::readPkiArchive, request));
        }
    }

    public static final class SupportWorkflowImpl implements SupportWorkflow {
        @Override
        public SupportAnswer collect(SupportRequest request) {
            return AccessCall.result(
                    SupportActivities.class, "collect logs", support -> Async.function(support::collectLogs, request));
        }
    }

    public static final class WorkerKeyWorkflowImpl implements WorkerKeyWorkflow {
        @Override
        public WorkerFacts workerKey() {
            return HostObservations.begin("worker: read the public key", look -> Async.function(look::observeWorker))
                    .get();
        }
    }
}
