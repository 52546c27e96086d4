package dev.kubeone.model.run;

import dev.kubeone.model.plan.Subject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Typical step durations: the medians from previous runs, by step name and subject group. A group without data falls
 * back to the median for the step name.
 *
 * @param medians in milliseconds, keyed by "NAME@GROUP" and, across all groups, by "NAME". Older versions write and
 *     read only the latter
 */
public record StepTimes(Map<String, Long> medians) {
    public StepTimes {
        medians = Map.copyOf(medians);
    }

    /** @param runs finished runs of any kind */
    public static StepTimes of(Collection<RunStatus> runs) {
        var took = new HashMap<String, List<Long>>();
        runs.stream()
                .flatMap(run -> run.steps().stream())
                .filter(step -> step.state() == StepState.DONE && step.startedAtMs() > 0)
                .forEach(step -> add(took, step));
        return new StepTimes(took.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, times -> median(times.getValue()))));
    }

    private static void add(Map<String, List<Long>> took, StepStatus step) {
        var time = step.endedAtMs() - step.startedAtMs();
        took.computeIfAbsent(step.name(), name -> new ArrayList<>()).add(time);
        if (!step.subject().withoutRole()) {
            took.computeIfAbsent(key(step.name(), step.subject()), group -> new ArrayList<>())
                    .add(time);
        }
    }

    private static long median(List<Long> times) {
        return times.stream().sorted().skip(times.size() / 2).findFirst().orElseThrow();
    }

    private static String key(String name, Subject subject) {
        return name + "@" + subject.group();
    }

    /** Returns the median in milliseconds, or empty if no step with this name has run. */
    public OptionalLong of(String name, Subject subject) {
        var known = medians.getOrDefault(key(name, subject), medians.get(name));
        return known == null ? OptionalLong.empty() : OptionalLong.of(known);
    }

    public boolean isEmpty() {
        return medians.isEmpty();
    }
}
