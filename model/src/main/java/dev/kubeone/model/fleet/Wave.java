package dev.kubeone.model.fleet;

import dev.kubeone.model.fields.Limit;
import java.util.List;
import java.util.function.Function;

/**
 * Clusters that are changed together, after those of the previous wave.
 *
 * @param concurrency how many of them may have a run at a time
 * @param soakSeconds how long they must stay healthy before the next wave starts
 * @param failureBudget how many of them may fail without stopping the rollout, as a number or percentage
 * @param approval whether the wave waits for an approval of its own
 * @param <C> how a cluster is given
 */
public record Wave<C>(
        String name, int concurrency, long soakSeconds, String failureBudget, boolean approval, List<C> clusters) {
    public Wave {
        clusters = List.copyOf(clusters);
    }

    public int toleratedFailures() {
        return Limit.parse(failureBudget).of(clusters.size());
    }

    /** Returns the same wave with its clusters in another form. */
    public <D> Wave<D> map(Function<C, D> change) {
        return new Wave<>(
                name,
                concurrency,
                soakSeconds,
                failureBudget,
                approval,
                clusters.stream().map(change).toList());
    }
}
