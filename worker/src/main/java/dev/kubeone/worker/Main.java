package dev.kubeone.worker;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.WorkerKey;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The worker process. It polls for tasks until it is terminated, then hands over running steps and exits. */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);
    private static final int CONFIGURATION = 15;

    private Main() {}

    public static void main(String[] arguments) throws InterruptedException {
        if (List.of(arguments).equals(List.of("--prepare-bundle"))) {
            System.exit(BundleMain.run());
        }
        var generateKey = arguments.length == 2 && arguments[0].equals("--generate-key");
        if (arguments.length > 0 && !generateKey) {
            System.err.println("""
                    usage: kubeone-worker [--generate-key DIRECTORY]
                    Configure the worker with environment variables; see docs/guides/production.md.""");
            System.exit(2);
        }
        try {
            if (generateKey) {
                WorkerKey.in(Path.of(arguments[1]));
                System.out.println("The worker key is in " + arguments[1]);
                return;
            }
            var config = WorkerConfig.from(System.getenv());
            var wiring = Wiring.from(config, System.getenv());
            wiring.start(config);
            Runtime.getRuntime().addShutdownHook(new Thread(wiring::close, "shutdown"));
        } catch (OperatorException e) {
            LOG.error(e.getMessage());
            System.exit(e.failure().kind().exitCode());
        } catch (SealingException e) {
            LOG.error("worker configuration: {}", e.getMessage());
            System.exit(CONFIGURATION);
        } catch (IllegalArgumentException e) {
            LOG.error("worker configuration: {}", e.getMessage());
            System.exit(CONFIGURATION);
        }
        new CountDownLatch(1).await();
    }
}
