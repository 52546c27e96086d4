package dev.kubeone.model.fields;

import java.util.regex.Pattern;

/** Parses Kubernetes version strings in a manifest. */
public final class VersionText {
    private static final String NUMBER = "(0|[1-9][0-9]{0,5})";
    private static final Pattern SEMVER = Pattern.compile(
            "v?" + NUMBER + "\\." + NUMBER + "\\." + NUMBER + "(-[0-9A-Za-z.-]{1,60})?(\\+[0-9A-Za-z.-]{1,60})?");

    private VersionText() {}

    public static boolean wellFormed(String text) {
        return SEMVER.matcher(text).matches();
    }

    /** The version without a leading v. */
    public static String trimmed(String text) {
        return text.startsWith("v") ? text.substring(1) : text;
    }

    /** Returns {@code 1.34} for {@code 1.34.4}. */
    public static String minor(String version) {
        int second = version.indexOf('.', version.indexOf('.') + 1);
        return second < 0 ? version : version.substring(0, second);
    }
}
