package dev.kubeone.lab;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The version to install and the events that follow, written as in {@code 1.33.4 upgrade+kill:7 reboot:2}. */
record LifecycleSequence(String version, List<Step> steps) {
    private static final List<String> VERSIONS = List.of(Lifecycle.OLD, Lifecycle.NEW);
    private static final Pattern STEP = Pattern.compile("([a-z-]+)(?::([1-9]))?(?:\\+kill:([1-9]\\d?))?");

    /** @param killEvery the worker is killed at the run's first step and then after this many steps each; 0 for never */
    record Step(LifecycleEvent event, int variant, int killEvery) {
        @Override
        public String toString() {
            return event.name()
                    + (event.variants() > 1 ? ":" + variant : "")
                    + (killEvery > 0 ? "+kill:" + killEvery : "");
        }
    }

    static LifecycleSequence draw(long seed, int length) {
        var random = new SplittableRandom(seed);
        var version = VERSIONS.get(random.nextInt(VERSIONS.size()));
        var steps = new ArrayList<Step>();
        while (steps.size() < length) {
            var past = names(version, steps);
            var urn = LifecycleEvent.ALL.stream()
                    .flatMap(event -> Collections.nCopies(event.weight().applyAsInt(past), event).stream())
                    .toList();
            var event = urn.get(random.nextInt(urn.size()));
            var killEvery = event.run() && random.nextInt(4) == 0 ? random.nextInt(7, 16) : 0;
            steps.add(new Step(event, 1 + random.nextInt(event.variants()), killEvery));
        }
        return new LifecycleSequence(version, steps);
    }

    static LifecycleSequence parse(String text) {
        var words = text.strip().split("[\\s,]+");
        require(VERSIONS.contains(words[0]), words[0], "a sequence starts with one of " + VERSIONS);
        var steps = new ArrayList<Step>();
        Stream.of(words).skip(1).forEach(word -> steps.add(step(word, names(words[0], steps))));
        return new LifecycleSequence(words[0], steps);
    }

    private static Step step(String word, List<String> past) {
        var parts = STEP.matcher(word);
        var known = LifecycleEvent.ALL.stream().map(LifecycleEvent::name).toList();
        require(
                parts.matches() && known.contains(parts.group(1)),
                word,
                "expected EVENT[:N][+kill:N] with one of " + known);
        var event = LifecycleEvent.ALL.get(known.indexOf(parts.group(1)));
        var step = new Step(
                event,
                parts.group(2) == null ? 1 : Integer.parseInt(parts.group(2)),
                parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
        require(step.variant() <= event.variants(), word, "its highest number is " + event.variants());
        require(event.run() || step.killEvery() == 0, word, "it has no run to interrupt");
        require(event.weight().applyAsInt(past) > 0, word, "it is impossible after " + past);
        return step;
    }

    private static List<String> names(String version, List<Step> steps) {
        return Stream.concat(
                        Stream.of(version),
                        steps.stream().map(step -> step.event().name()))
                .toList();
    }

    private static void require(boolean valid, String word, String why) {
        if (!valid) {
            throw new IllegalArgumentException("invalid sequence at \"" + word + "\": " + why);
        }
    }

    LifecycleSequence first(int length) {
        return new LifecycleSequence(version, steps.subList(0, length));
    }

    @Override
    public String toString() {
        return version + steps.stream().map(step -> " " + step).collect(Collectors.joining());
    }
}
