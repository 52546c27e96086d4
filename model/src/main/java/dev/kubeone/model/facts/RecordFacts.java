package dev.kubeone.model.facts;

import dev.kubeone.model.plan.Difference;
import java.util.List;

/**
 * Compares the Kubernetes files on a host with the baseline recorded when the host was last up to date.
 *
 * @param version the Kubernetes version of the baseline, or "" if there is none
 * @param drifts the files that differ from the baseline
 */
public record RecordFacts(String version, List<FileDrift> drifts) {
    public static final RecordFacts NONE = new RecordFacts("", List.of());

    public RecordFacts {
        drifts = List.copyOf(drifts);
    }

    /**
     * A file that differs from the baseline.
     *
     * @param is content found only in the current file, if it is safe to show, or the current mode
     * @param was the corresponding content or mode in the baseline
     */
    public record FileDrift(Kind kind, String path, String is, String was) {

        public enum Kind {
            missing,
            changed,
            extra,
            mode
        }

        public Difference difference() {
            return switch (kind) {
                case missing -> Difference.missing(path);
                case extra -> Difference.unwanted(path);
                case mode -> Difference.of("mode of " + path, is, was);
                case changed -> line();
            };
        }

        private Difference line() {
            if (is.isEmpty() && was.isEmpty()) {
                return Difference.content(path, "", "");
            }
            if (was.isEmpty()) {
                return Difference.unwanted(quoted(is) + " in " + path);
            }
            return is.isEmpty()
                    ? Difference.missing(quoted(was) + " in " + path)
                    : Difference.of("a line in " + path, quoted(is), quoted(was));
        }

        private static String quoted(String text) {
            return "\"" + text + "\"";
        }
    }
}
