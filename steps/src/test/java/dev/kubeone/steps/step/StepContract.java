package dev.kubeone.steps.step;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.scripts.Script;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a step's inputs with what its script and Java code read. */
public final class StepContract {
    private static final String STEPS = "dev/kubeone/steps";
    private final List<Path> sources;
    private final String allSources;
    private final Set<String> readByAnyScript;

    /** @param more Java source directories in addition to this module's */
    public StepContract(Path... more) {
        sources = Stream.concat(Stream.of(Path.of("src/main/java")), Arrays.stream(more))
                .map(folder -> folder.resolve(STEPS))
                .toList();
        allSources = sources.stream().map(StepContract::allText).collect(Collectors.joining());
        readByAnyScript =
                Steps.all().flatMap(step -> readByScripts(step).stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the variables that each script variant requires but the step does not provide. */
    public List<String> missing(Step<?> step) {
        return variants((ScriptStep<?>) step).stream()
                .flatMap(variant -> missing(reads(step, variant), (ScriptStep<?>) step).stream()
                        .map(name -> step.name() + " for " + variant + ": " + name))
                .toList();
    }

    /** The variables that a collector reads without a default. */
    public static Set<String> required(Script collector) {
        return ScriptReads.of(collector.withoutPrelude()).required();
    }

    /** Returns the inputs that neither the step's script nor its Java code reads. */
    public List<String> unread(Step<?> step) {
        var read = readByScripts(step);
        var source = source(step);
        return Arrays.stream(step.inputType().getRecordComponents())
                .flatMap(component -> unread(component, read, source))
                .map(name -> step.name() + ": " + name)
                .toList();
    }

    /** Returns the OS families and install methods that have a script for the step. Not all of them do. */
    public List<String> variants(ScriptStep<?> step) {
        return Stream.concat(
                        OsCatalog.shipped().families().stream().map(family -> family.name()), Stream.of("binaries"))
                .filter(variant -> step.script(variant).exists())
                .filter(variant -> !variant.equals("binaries") || ofBinaries(step.script(variant)))
                .toList();
    }

    private Stream<String> unread(RecordComponent component, Set<String> read, String source) {
        var variable = InputVariable.of(component);
        if (!variable.nested()) {
            var accessor = "inputs." + component.getName() + "()";
            var selectsScript = ScriptStep.OfFamily.class.isAssignableFrom(component.getDeclaringRecord())
                    && component.getName().equals("family");
            return selectsScript || read.contains(name(variable)) || source.contains(accessor)
                    ? Stream.of()
                    : Stream.of(name(variable));
        }
        // An input shared by several steps must be read by at least one of them.
        return Arrays.stream(variable.record().getRecordComponents())
                .filter(inner -> !allSources.contains("." + inner.getName() + "()"))
                .map(inner -> name(InputVariable.of(inner)))
                .filter(name -> !readByAnyScript.contains(name));
    }

    private static String name(InputVariable variable) {
        return variable.family() ? variable.name() + "_" : variable.name();
    }

    private Set<String> readByScripts(Step<?> step) {
        var read = new HashSet<String>();
        if (step instanceof ScriptStep<?> scripted) {
            variants(scripted).forEach(variant -> {
                var reads = reads(step, variant);
                read.addAll(reads.required());
                read.addAll(reads.optional());
                read.addAll(reads.families());
            });
        }
        return read;
    }

    private static ScriptReads reads(Step<?> step, String variant) {
        return ScriptReads.of(((ScriptStep<?>) step).script(variant).text());
    }

    static Set<String> missing(ScriptReads reads, ScriptStep<?> step) {
        var missing = new TreeSet<>(reads.required());
        missing.removeAll(always(step.environment()));
        missing.removeAll(step.secrets());
        reads.families().stream()
                .filter(family -> !InputCodec.names(step.environment()).contains(family))
                .forEach(missing::add);
        return missing;
    }

    static Set<String> always(Class<? extends Record> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(InputVariable::of)
                .flatMap(variable -> variable.nested()
                        ? always(variable.record()).stream()
                        : variable.optional() ? Stream.of() : Stream.of(variable.name()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the script is specific to binary installs. Generic scripts need an OS family's data. */
    private static boolean ofBinaries(Script script) {
        return script.files().stream().anyMatch(file -> file.endsWith(".binaries.sh"));
    }

    private String source(Step<?> step) {
        // Steps that share their inputs share the class that reads them.
        return Stream.of(step.getClass(), step.inputType().getEnclosingClass())
                .distinct()
                .flatMap(type -> sources.stream()
                        .map(folder -> folder.resolve(Script.directory(type) + type.getSimpleName() + ".java")))
                .filter(Files::exists)
                .map(StepContract::text)
                .collect(Collectors.joining());
    }

    private static String allText(Path folder) {
        try (var files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).map(StepContract::text).collect(Collectors.joining());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Pattern.compile("\\s+\\.").matcher(Files.readString(file)).replaceAll(".");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
