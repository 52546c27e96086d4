package dev.kubeone.model.secret;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The variables and files that manifests may name on a worker.
 *
 * @param variables names, or prefixes followed by {@code *}
 * @param paths files, and directories with everything in them
 */
public record AllowedReferences(List<String> variables, List<Path> paths) {
    public static final String VARIABLE = "KUBEONE_ALLOWED_REFERENCES";

    private static final AllowedReferences ALL = new AllowedReferences(List.of("*"), List.of(Path.of("/")));
    private static final Pattern NAME = Pattern.compile("env:(\\w+|\\w*\\*)");

    public AllowedReferences {
        variables = List.copyOf(variables);
        paths = List.copyOf(paths);
    }

    /**
     * Parses the comma-separated list. If the variable is not set, everything is allowed; if it is empty, nothing is.
     *
     * @throws IllegalArgumentException if an entry is invalid
     */
    public static AllowedReferences of(Map<String, String> environment) {
        var list = environment.get(VARIABLE);
        if (list == null) {
            return ALL;
        }
        var variables = new ArrayList<String>();
        var paths = new ArrayList<Path>();
        for (var item : list.split(",", -1)) {
            var entry = item.strip();
            if (NAME.matcher(entry).matches()) {
                variables.add(entry.substring("env:".length()));
            } else if (entry.startsWith("file:/") && !entry.contains("*")) {
                paths.add(Path.of(entry.substring("file:".length())));
            } else if (!entry.isEmpty()) {
                throw new IllegalArgumentException(VARIABLE + " contains \"" + entry
                        + "\", but each entry must be env:NAME, env:PREFIX*, file:/FILE or file:/DIRECTORY");
            }
        }
        return new AllowedReferences(variables, paths);
    }

    public boolean allows(String variable) {
        return variables.stream()
                .anyMatch(entry -> entry.endsWith("*")
                        ? variable.startsWith(entry.substring(0, entry.length() - 1))
                        : variable.equals(entry));
    }
}
