package dev.kubeone.worker;

import dev.kubeone.activities.bundle.BundlePreparation;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.manifests.bundle.BundleOrder;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.WorkerSources;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The part of {@code kubeone-client bundle create} that needs the planner's code and Helm. It contacts no server and no host. */
final class BundleMain {
    private BundleMain() {}

    /** Returns the exit code. The client relays the output. */
    static int run() {
        var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try {
            var order = BundleOrder.read(System.in);
            var secrets = Secrets.of(BundlePreparation.WRAPPED, WorkerSources.of(System.getenv(), List.of()));
            order.respond(new BundlePreparation(
                            order, new Components(new HelmTemplates()), Http.ofProcess(), secrets, out::println)
                    .answer());
            return 0;
        } catch (OperatorException e) {
            return failed(e.failure());
        } catch (IOException e) {
            return failed(new Failure(
                    FailureKind.RUNTIME,
                    "create the bundle",
                    "",
                    FileFault.why(e),
                    "check the free space, then run the command again to resume"));
        }
    }

    private static int failed(Failure failure) {
        new PrintStream(System.out, true, StandardCharsets.UTF_8).println(BundleOrder.line(failure));
        return failure.kind().exitCode();
    }
}
