package dev.kubeone.steps.step;

import dev.kubeone.model.threads.Daemons;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Runs I/O-bound queries in parallel. */
public final class Parallel {
    private Parallel() {}

    /**
     * Returns the results in input order.
     *
     * @param most the maximum concurrency
     * @throws RuntimeException from the first failed query, after all have finished
     */
    public static <T, R> List<R> map(int most, Collection<T> questions, Function<T, R> ask)
            throws InterruptedException {
        if (questions.size() < 2) {
            return questions.stream().map(ask).toList();
        }
        var threads = Executors.newFixedThreadPool(Math.min(most, questions.size()), new Daemons("side-by-side"));
        try {
            var asked = questions.stream()
                    .<Callable<R>>map(question -> () -> ask.apply(question))
                    .toList();
            var answers = new ArrayList<R>();
            for (var answer : threads.invokeAll(asked)) {
                answers.add(answer.get());
            }
            return answers;
        } catch (ExecutionException e) {
            throw cause(e);
        } finally {
            threads.shutdownNow();
        }
    }

    static RuntimeException cause(ExecutionException e) {
        return e.getCause() instanceof RuntimeException failed ? failed : new IllegalStateException(e.getCause());
    }
}
