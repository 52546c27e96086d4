package dev.kubeone.lab.compare;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.model.failure.OperatorException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code lab compare COMPONENT UPSTREAM.yaml…}; see docs/contributing/adding-a-component.md. */
public final class CompareCommand {
    static final int PASSED = 0;
    static final int DIFFERENT = 1;
    static final int BAD_INPUT = 2;

    private final ComponentRenderer renderer;
    private final PrintStream out;
    private final PrintStream err;

    /** @param examples the directory {@code docs/examples} */
    CompareCommand(Path examples, PrintStream out, PrintStream err) {
        this.renderer = new ComponentRenderer(examples);
        this.out = out;
        this.err = err;
    }

    /** The first argument is the directory {@code docs/examples}; the others are the user's. */
    public static void main(String[] arguments) {
        var command = new CompareCommand(Path.of(arguments[0]), System.out, System.err);
        System.exit(command.run(List.of(arguments).subList(1, arguments.length)));
    }

    /** Returns the exit code. */
    int run(List<String> arguments) {
        try {
            if (arguments.size() < 2) {
                throw new BadInputException("missing arguments. Run: lab compare COMPONENT UPSTREAM.yaml...");
            }
            var report = compare(component(arguments.get(0)), arguments.subList(1, arguments.size()));
            report.lines().forEach(out::println);
            return report.passed() ? PASSED : DIFFERENT;
        } catch (BadInputException | OperatorException e) {
            err.println("lab compare: " + e.getMessage());
            return BAD_INPUT;
        }
    }

    private Report compare(Component component, List<String> files) {
        var upstream = files.stream()
                .flatMap(file -> InputFiles.objects(Path.of(file)).stream())
                .toList();
        if (Workload.in(upstream, component.namespace()).isEmpty()) {
            throw new BadInputException("no workload found in " + String.join(", ", files)
                    + ". Pass all files of the upstream manifest: "
                    + String.join(" ", component.upstream().comparedWith()));
        }
        var omissions = Comparison.of(upstream, renderer.render(component), component.namespace());
        return new Report(omissions, component.upstream().differences());
    }

    private static Component component(String name) {
        var catalog = catalog();
        var component = catalog.called(name)
                .orElseThrow(() -> new BadInputException("unknown component \"" + name + "\". Use one of: "
                        + catalog.components().stream()
                                .map(Component::name)
                                .sorted()
                                .collect(Collectors.joining(", "))));
        if (!component.upstream().exists()) {
            throw new BadInputException(
                    name + " has no upstream manifest. " + component.upstream().none());
        }
        return component;
    }

    /** The catalog is read from the source tree, where a {@code component.yaml} may be in the middle of an edit. */
    private static ComponentCatalog catalog() {
        try {
            return ComponentCatalog.bundled();
        } catch (ExceptionInInitializerError e) {
            if (e.getCause() instanceof IllegalStateException fault) {
                throw new BadInputException(fault.getMessage() + why(fault.getCause()), e);
            }
            throw e;
        }
    }

    private static String why(@Nullable Throwable cause) {
        if (cause instanceof JsonProcessingException yaml) {
            return ": " + yaml.getOriginalMessage();
        }
        return cause == null ? "" : ": " + cause.getMessage();
    }
}
