package dev.kubeone.model.manifest;

/** Reads the names of images. */
public final class ImageNames {
    private ImageNames() {}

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
}
