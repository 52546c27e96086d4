package dev.kubeone.manifests.terraform;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Extracts the JSON from {@code terraform output -json} when it runs in a wrapper that prints lines before the object
 * ("[command]/usr/bin/terraform output -json") and after it ("::debug::…").
 */
final class WrappedOutput {
    private static final String COMMAND = "::";

    private WrappedOutput() {}

    /** Returns only the JSON object, preserving its line numbers. */
    static byte[] unwrapped(byte[] content) {
        // ISO-8859-1 preserves every byte, regardless of the actual encoding.
        var lines = new String(content, StandardCharsets.ISO_8859_1).split("\n", -1);
        int first = first(lines);
        if (first <= 0 && Arrays.stream(lines).noneMatch(line -> line.startsWith(COMMAND))) {
            return content;
        }
        IntPredicate own = n -> n >= first && !lines[n].startsWith(COMMAND);
        return IntStream.range(0, lines.length)
                .mapToObj(n -> own.test(n) ? lines[n] : "")
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static int first(String[] lines) {
        return IntStream.range(0, lines.length)
                .filter(n -> lines[n].startsWith("{"))
                .findFirst()
                .orElse(0);
    }
}
