package dev.kubeone.lab;

import dev.kubeone.lab.Program.Ended;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Does what a refusal advises, as an operator would. A refusal whose advice cannot be followed, or does not help, fails. */
final class Advice {
    private static final int REFUSED = 21;
    private static final int MOST_REFUSALS = 6;
    private static final Pattern BLOCKER = Pattern.compile("(?m)^  x .*\\n +→ (.*)");
    private static final Pattern COMMAND = Pattern.compile("kubeone-client ([a-z -]+?)(?: -m \\S+| first|[,;]|$)");

    /** The flag that overrides a guard is not a remedy. */
    private static final Pattern FLAG = Pattern.compile("(?:pass|add|with) (--accept-loss [a-z]+|--(?!force)[a-z-]+)");

    private Advice() {}

    static void follow(List<String> command, Function<List<String>, Ended> client) {
        follow(command, client, new HashSet<>());
    }

    private static void follow(List<String> command, Function<List<String>, Ended> client, Set<String> seen) {
        var ended = client.apply(command);
        var blocker = BLOCKER.matcher(ended.output());
        if (ended.code() != REFUSED || !blocker.find()) {
            ended.mustSucceed();
            return;
        }
        System.out.println(blocker.group());
        if (!seen.add(blocker.group()) || seen.size() > MOST_REFUSALS) {
            throw new AssertionError("the advice did not help:\n" + ended.output());
        }
        var other = COMMAND.matcher(blocker.group(1));
        var flag = FLAG.matcher(blocker.group(1));
        if (other.find()) {
            follow(List.of((other.group(1) + " -y").split(" ")), client, seen);
            follow(command, client, seen);
        } else if (flag.find()) {
            follow(
                    Stream.concat(command.stream(), Stream.of(flag.group(1).split(" ")))
                            .toList(),
                    client,
                    seen);
        } else {
            throw new AssertionError("the advice names no command or flag:\n" + ended.output());
        }
    }
}
