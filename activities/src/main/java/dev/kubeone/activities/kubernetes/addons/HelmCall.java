package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.api.ApiRelay;
import dev.kubeone.activities.kubernetes.api.KubeconfigTexts;
import dev.kubeone.helm.HelmClient;
import dev.kubeone.helm.HelmFailedException;
import dev.kubeone.model.threads.Daemons;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One call of Helm's library, on a separate thread so that it can be monitored and stopped. */
final class HelmCall {
    private final ApiRelay relay;
    private final CompletableFuture<Optional<String>> error = new CompletableFuture<>();

    private HelmCall(ApiRelay relay) {
        this.relay = relay;
    }

    static HelmCall start(Config config, Consumer<HelmClient> command) {
        var call = new HelmCall(new ApiRelay(URI.create(config.getMasterUrl())));
        var helm = new HelmClient(KubeconfigTexts.of(
                new ConfigBuilder(config).withMasterUrl(call.relay.url()).build()));
        var thread = new Daemons("helm").newThread(() -> call.run(helm, command));
        thread.setUncaughtExceptionHandler((failed, e) -> call.error.completeExceptionally(e));
        thread.start();
        return call;
    }

    private void run(HelmClient helm, Consumer<HelmClient> command) {
        try (relay) {
            command.accept(helm);
            error.complete(Optional.empty());
        } catch (HelmFailedException e) {
            error.complete(Optional.of(String.valueOf(e.getMessage())));
        }
    }

    boolean isDone() {
        return error.isDone();
    }

    /** Helm's error, or empty if it succeeded. Blocks until it is done. */
    Optional<String> error() {
        return error.join();
    }

    /** Prevents further changes by Helm, although its thread runs until the call fails. */
    void stop() {
        relay.cut();
    }
}
