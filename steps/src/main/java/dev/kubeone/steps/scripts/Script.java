package dev.kubeone.steps.scripts;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The script of a job, assembled from bundled files in this order: the prelude, function files, and the files to run.
 * For example, {@code Script.of(KubeadmInit.class).with("encryption/encryption.sh")}.
 *
 * @param functions files that define functions for the other files
 * @param files the files to run
 */
public record Script(List<String> functions, List<String> files) {
    static final List<String> PRELUDE = List.of("scripts/prelude.sh", "scripts/own-api.sh");

    public Script {
        functions = List.copyOf(functions);
        files = List.copyOf(files);
    }

    /** The step's script for any host: {@code <Step>.sh} in the directory of its class. */
    public static Script of(Class<?> step) {
        return file(directory(step) + step.getSimpleName() + ".sh");
    }

    /** The step's script, preceded by the script of the OS family that the host detects. */
    public static Script onAnyFamily(Class<?> step) {
        return of(step).knowing(step.getSimpleName());
    }

    /**
     * The variant's script followed by the one for any host; one of them may be missing. An OS family's script is in the
     * catalog and is preceded by the family's data and functions. Other variants are named {@code <Step>.<variant>.sh}.
     *
     * @param variant an OS family or an installation method
     */
    public static Script of(Class<?> step, String variant) {
        var name = directory(step) + step.getSimpleName();
        var own = name + "." + variant + ".sh";
        var files = Stream.of(FamilyScripts.own(variant, step.getSimpleName()), own, name + ".sh")
                .filter(ScriptFiles::exists)
                .toList();
        return new Script(FamilyScripts.before(variant), files.isEmpty() ? List.of(own) : files);
    }

    /** The directory of a class, as a prefix for the paths that this class accepts: {@code etcd/}. */
    public static String directory(Class<?> type) {
        return (type.getPackageName().replace('.', '/') + "/").substring(ScriptFiles.ROOT.length());
    }

    public static Script file(String path) {
        return new Script(List.of(), List.of(path));
    }

    /** Adds the host's OS family script for a step, or for the host observation ("observe"). */
    public Script knowing(String step) {
        return with(FamilyScripts.chosenOnHost(step));
    }

    /** Adds files of functions. */
    public Script with(String... more) {
        return new Script(joined(functions, List.of(more)), files);
    }

    /** Appends another script. */
    public Script then(Script other) {
        return new Script(joined(functions, other.functions), joined(files, other.files));
    }

    /** Whether all files exist. Not every step has a script for every variant. */
    public boolean exists() {
        return Stream.concat(functions.stream(), files.stream()).allMatch(ScriptFiles::exists);
    }

    /** @throws IllegalStateException if a file is missing */
    public String text() {
        return new Script(joined(PRELUDE, functions), files).withoutPrelude();
    }

    /** For read-only scripts, which do not report changes or failures. */
    public String withoutPrelude() {
        return Stream.concat(functions.stream(), files.stream())
                .map(ScriptFiles::text)
                .collect(Collectors.joining("\n"));
    }

    /** {@link #withoutPrelude} as one shell word, without comments and the functions that it does not call. */
    public String compact() {
        return FamilyScripts.quoted(UnusedCode.removed(withoutPrelude()));
    }

    private static List<String> joined(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }

    /** Adds the functions that a step or check {@link Uses}. */
    public Script withThoseOf(Class<?> owner) {
        var uses = owner.getAnnotation(Uses.class);
        return uses == null ? this : with(uses.value());
    }
}
