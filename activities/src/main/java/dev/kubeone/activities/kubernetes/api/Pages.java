package dev.kubeone.activities.kubernetes.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists objects page by page, so that neither the worker nor the API server has a large list in memory. */
public final class Pages {
    /** The default of kubectl. */
    private static final long SIZE = 500;

    private Pages() {}

    /** Requests each page when the stream reaches it, so consume the stream within the call. */
    public static <T extends HasMetadata> Stream<T> of(Listable<? extends KubernetesResourceList<T>> objects) {
        return Stream.<KubernetesResourceList<T>>iterate(
                        page(objects, ""), Objects::nonNull, page -> next(objects, page))
                .flatMap(page -> page.getItems().stream());
    }

    private static <T extends HasMetadata> @Nullable KubernetesResourceList<T> next(
            Listable<? extends KubernetesResourceList<T>> objects, KubernetesResourceList<T> previous) {
        var token =
                previous.getMetadata() == null ? null : previous.getMetadata().getContinue();
        return token == null || token.isEmpty() ? null : page(objects, token);
    }

    private static <L> L page(Listable<L> objects, String token) {
        return objects.list(new ListOptionsBuilder()
                .withLimit(SIZE)
                .withContinue(token.isEmpty() ? null : token)
                .build());
    }
}
