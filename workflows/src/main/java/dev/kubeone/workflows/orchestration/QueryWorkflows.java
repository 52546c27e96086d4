package dev.kubeone.workflows.orchestration;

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
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import dev.kubeone.model.support.SupportAnswer;
import dev.kubeone.model.support.SupportRequest;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.workflows.contract.HostKeyActivities;
import dev.kubeone.workflows.contract.QueryContracts;
import dev.kubeone.workflows.contract.QueryContracts.BackupWorkflow;
import dev.kubeone.workflows.contract.QueryContracts.EtcdDefragmentWorkflow;
import dev.kubeone.workflows.contract.QueryContracts.HostKeysWorkflow;
import dev.kubeone.workflows.contract.QueryContracts.KubeconfigWorkflow;
import dev.kubeone.workflows.contract.QueryContracts.MachinesWorkflow;
import dev.kubeone.workflows.contract.RecordActivities;
import dev.kubeone.workflows.contract.RunExclusionActivities;
import dev.kubeone.workflows.contract.SupportActivities;
import io.temporal.workflow.Async;
import io.temporal.workflow.Workflow;

/** The workflows that return the result of one activity. */
public final class QueryWorkflows {
    private QueryWorkflows() {}

    public static final class CertificatesWorkflowImpl implements QueryContracts.CertificatesWorkflow {
        @Override
        public CertificateList list(CertificatesRequest request) {
            return AccessCall.result(
                    "list the certificates", access -> Async.function(access::listCertificates, request));
        }
    }

    public static final class ClientCertificateWorkflowImpl implements QueryContracts.ClientCertificateWorkflow {
        @Override
        public ClientCertificateAnswer issue(ClientCertificateRequest request) {
            return AccessCall.result(
                    "sign a client certificate", access -> Async.function(access::signClientCertificate, request));
        }
    }

    public static final class EtcdDisarmWorkflowImpl implements QueryContracts.EtcdDisarmWorkflow {
        @Override
        public Disarmed disarm(DisarmRequest request) {
            return EtcdCall.result("disarm etcd alarms", etcd -> Async.function(etcd::disarmEtcdAlarms, request));
        }
    }

    public static final class EtcdStatusWorkflowImpl implements QueryContracts.EtcdStatusWorkflow {
        @Override
        public EtcdStatus status(EtcdStatusRequest request) {
            return EtcdCall.result("check etcd", etcd -> Async.function(etcd::observeEtcd, request));
        }
    }

    public static final class HealthWorkflowImpl implements QueryContracts.HealthWorkflow {
        @Override
        public ClusterHealth health(HealthRequest request) {
            return AccessCall.result("check health", access -> Async.function(access::observeHealth, request));
        }
    }

    public static final class ImportWorkflowImpl implements QueryContracts.ImportWorkflow {
        @Override
        public ImportAnswer read(ImportRequest request) {
            return AccessCall.result("read the settings", access -> Async.function(access::importCluster, request));
        }
    }

    public static final class LookupWorkflowImpl implements QueryContracts.LookupWorkflow {
        @Override
        public LookupAnswer lookUp(LookupRequest request) {
            return AccessCall.result(
                    RecordActivities.class,
                    "find the cluster",
                    records -> Async.function(records::lookUpCluster, request));
        }
    }

    public static final class PkiArchiveWorkflowImpl implements QueryContracts.PkiArchiveWorkflow {
        @Override
        public PkiArchiveAnswer archive(PkiArchiveRequest request) {
            return AccessCall.result(
                    "read the CAs and keys", access -> Async.function(access::readPkiArchive, request));
        }
    }

    public static final class SupportWorkflowImpl implements QueryContracts.SupportWorkflow {
        @Override
        public SupportAnswer collect(SupportRequest request) {
            return AccessCall.result(
                    SupportActivities.class, "collect logs", support -> Async.function(support::collectLogs, request));
        }
    }

    public static final class WorkerKeyWorkflowImpl implements QueryContracts.WorkerKeyWorkflow {
        @Override
        public WorkerFacts workerKey() {
            return HostObservations.begin("worker: read the public key", look -> Async.function(look::observeWorker))
                    .get();
        }
    }

    /** An operator is waiting, so a failure is reported instead of retried. */
    public static final class BackupWorkflowImpl implements BackupWorkflow {

        @Override
        public BackupAnswer handle(BackupRequest request) {
            var what = request.action().what();
            return request.action().transfer()
                    ? BackupCall.transfer(what, backups -> Async.function(backups::handleBackupRequest, request))
                    : BackupCall.result(what, 1, backups -> Async.function(backups::handleBackupRequest, request));
        }
    }

    public static final class EtcdDefragmentWorkflowImpl implements EtcdDefragmentWorkflow {
        @Override
        public Defragmented defragment(DefragmentRequest request) {
            // In histories of older versions, only the client has checked this.
            if (Workflow.getVersion("defragmentation-excludes-runs", Workflow.DEFAULT_VERSION, 1) == 1) {
                EtcdCall.requireNoActiveRun(request.manifest().name());
            }
            return EtcdCall.result("defragment etcd", etcd -> Async.function(etcd::defragmentEtcdMember, request));
        }
    }

    public static final class HostKeysWorkflowImpl implements HostKeysWorkflow {

        @Override
        public HostKeysAnswer hostKeys(HostKeysRequest request) {
            var summary = request.confirmed().isEmpty() ? "hosts: read new keys" : "hosts: record confirmed keys";
            return StepFailure.reported(
                    "check host keys",
                    () -> Workflow.newActivityStub(HostKeyActivities.class, StepOptions.hostKeys(summary))
                            .hostKeys(request));
        }
    }

    public static final class KubeconfigWorkflowImpl implements KubeconfigWorkflow {
        private static final String SUMMARY = "cluster: read and encrypt the kubeconfig for the client";

        @Override
        public KubeconfigAnswer kubeconfig(KubeconfigRequest request) {
            return StepFailure.reported(
                    "read the kubeconfig",
                    () -> HostObservations.begin(SUMMARY, look -> Async.function(look::readKubeconfig, request))
                            .get());
        }
    }

    public static final class MachinesWorkflowImpl implements MachinesWorkflow {
        private static final String SUMMARY = "cluster: inspect machines";

        @Override
        public MachinesAnswer machines(MachinesRequest request) {
            return StepFailure.reported("inspect the cluster's machines", () -> {
                if (request.change() != MachinesRequest.Change.NONE
                        && Workflow.getVersion("machine-changes-exclude-runs", Workflow.DEFAULT_VERSION, 1) == 1) {
                    var exclusion = Workflow.newActivityStub(
                            RunExclusionActivities.class, StepOptions.observation("cluster: check for an active run"));
                    WorkerLoss.survived(() -> Async.procedure(
                                    exclusion::requireNoRunOnMachines,
                                    request.manifest().name()))
                            .get();
                }
                return HostObservations.begin(SUMMARY, look -> Async.function(look::machines, request))
                        .get();
            });
        }
    }
}
