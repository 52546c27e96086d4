package dev.kubeone.steps.step;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the versions in the tags of images. */
public final class ImageVersions {
    private static final Pattern TAG = Pattern.compile("[^@]*:v?(\\d{1,9}(\\.\\d{1,9})+)[^:/@]*(@.*)?");

    private ImageVersions() {}

    /** False if a tag is not a version. Numbers that only one version has are not compared. */
    public static boolean isNewer(String image, String other) {
        var one = numbers(image);
        var two = numbers(other);
        var common = Math.min(one.length, two.length);
        return Arrays.compare(one, 0, common, two, 0, common) > 0;
    }

    /** False if a tag is not a version. */
    public static boolean skipsMinor(String from, String to) {
        var one = numbers(from);
        var two = numbers(to);
        return one.length > 1 && two.length > 1 && one[0] == two[0] && two[1] > one[1] + 1;
    }

    private static int[] numbers(String image) {
        var tag = TAG.matcher(image);
        return tag.matches()
                ? Stream.of(tag.group(1).split("\\.", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray()
                : new int[0];
    }
}
