package dev.kubeone.worker;

import dev.kubeone.activities.kubernetes.RealReleases;
import java.util.concurrent.CountDownLatch;

/** A worker with simulated hosts whose Helm releases are real. */
final class RealHelmWorker {
    /** The variable with the kubeconfig of the API server for the releases. */
    static final String KUBECONFIG = "RELEASES_KUBECONFIG";

    private RealHelmWorker() {}

    public static void main(String[] arguments) throws InterruptedException {
        var config = WorkerConfig.from(System.getenv());
        Wiring.from(config, System.getenv(), apis -> RealReleases.in(apis, System.getenv(KUBECONFIG)))
                .start(config);
        new CountDownLatch(1).await();
    }
}
