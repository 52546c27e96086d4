package dev.kubeone.steps.step;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the names of images, and compares the versions in their tags. */
public final class ImageVersions {
    private static final Pattern TAG = Pattern.compile("[^@]*:v?(\\d{1,9}(\\.\\d{1,9})+)[^:/@]*(@.*)?");

    private ImageVersions() {}

    /** Returns the last part of the image's repository, which is the same in every registry. */
    public static String name(String image) {
        return image.replaceFirst("@.*", "").replaceFirst(".*/", "").replaceFirst(":.*", "");
    }

    /** Returns the name under which containerd stores an image, such as docker.io/library/nginx:latest for nginx. */
    public static String fullName(String image) {
        var hasRegistry = image.matches("(localhost|[^/]*[.:][^/]*)/.*");
        var name = (hasRegistry ? image : "docker.io/" + image)
                .replaceFirst("^index\\.docker\\.io/", "docker.io/")
                .replaceFirst("^docker\\.io/(?=[^/]*$)", "docker.io/library/");
        if (name.contains("@")) {
            return name.replaceFirst(":[^/:@]*@", "@");
        }
        return name.matches(".*:[^/]*") ? name : name + ":latest";
    }

    /** Whether the text is a reference with a path, and with a tag or a digest. */
    public static boolean isQualified(String text) {
        return text.matches("[\\w.:-]+/[\\w./-]+[:@][\\w.:@-]+");
    }

    /** False if a tag is not a version. Numbers that only one version has are not compared. */
    public static boolean isNewer(String image, String other) {
        var one = numbers(image);
        var two = numbers(other);
        var common = Math.min(one.length, two.length);
        return Arrays.compare(one, 0, common, two, 0, common) > 0;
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
