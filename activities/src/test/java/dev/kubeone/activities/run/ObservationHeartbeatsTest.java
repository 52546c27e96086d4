package dev.kubeone.activities.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.ConnectionsRequest;
import dev.kubeone.model.messages.FindingsRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.ManifestRecord;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.contract.ObservationActivities;
import io.temporal.activity.ActivityInterface;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.testing.TestActivityEnvironment;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.worker.WorkerFactoryOptions;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ObservationHeartbeatsTest {
    private static final long WITHIN_SECONDS = 20;

    private final TestActivityEnvironment environment =
            TestActivityEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                    .setWorkflowClientOptions(WorkflowClientOptions.newBuilder()
                            .setDataConverter(WorkflowJson.dataConverter())
                            .build())
                    .setWorkerFactoryOptions(WorkerFactoryOptions.newBuilder()
                            .setWorkerInterceptors(new ObservationHeartbeats())
                            .build())
                    .build());
    private final CountDownLatch beaten = new CountDownLatch(1);

    @AfterEach
    void close() {
        environment.close();
    }

    @Test
    void aLongObservationSendsHeartbeats() {
        environment.setActivityHeartbeatListener(String.class, says -> {
            assertThat(says).isEqualTo("observing");
            beaten.countDown();
        });
        environment.registerActivitiesImplementations(new Observing());

        var facts = environment.newActivityStub(ObservationActivities.class).observeApi(null);

        assertThat(facts.problem()).as("the observation ends with a heartbeat").isEqualTo("beaten");
    }

    @Test
    void otherActivitiesSendTheirOwn() {
        environment.setActivityHeartbeatListener(String.class, says -> beaten.countDown());
        environment.registerActivitiesImplementations((Other) () -> awaited(beaten, 2));

        assertThat(environment.newActivityStub(Other.class).other()).isFalse();
    }

    private static boolean awaited(CountDownLatch latch, long seconds) {
        try {
            return latch.await(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** An activity that is not part of {@link ObservationActivities}. */
    @ActivityInterface
    public interface Other {
        /** Returns whether a heartbeat was sent while the activity ran. */
        boolean other();
    }

    /** Blocks the API observation until a heartbeat is sent. */
    private final class Observing implements ObservationActivities {
        @Override
        public ClosedPorts observeConnections(ConnectionsRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ApiFacts observeApi(ApiRequest request) {
            var says = awaited(beaten, WITHIN_SECONDS) ? "beaten" : "silent";
            return ApiFacts.NONE.toBuilder().problem(says).build();
        }

        @Override
        public FormerHosts findFormerHosts(KubeOneCluster manifest) {
            throw new UnsupportedOperationException();
        }

        @Override
        public WorkerFacts observeWorker() {
            throw new UnsupportedOperationException();
        }

        @Override
        public HostFacts observeHost(HostRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Plan plan(PlanRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void recordManifest(ManifestRecord record) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void rememberFindings(FindingsRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void tell(RunNotice notice) {
            throw new UnsupportedOperationException();
        }

        @Override
        public MachinesAnswer machines(MachinesRequest request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public KubeconfigAnswer readKubeconfig(KubeconfigRequest request) {
            throw new UnsupportedOperationException();
        }
    }
}
