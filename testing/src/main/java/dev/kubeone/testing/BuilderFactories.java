package dev.kubeone.testing;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Gives each generated builder a static factory for every public constructor of its record. The generator writes one only for
 * the canonical constructor, so a new component would otherwise remove a released method.
 */
public final class BuilderFactories {
    private BuilderFactories() {}

    /** @param arguments the directories of the generated sources and of the classes, which must be on the class path */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        var sources = Path.of(arguments[0]);
        var changed = new ArrayList<JavaFileObject>();
        try (var files = Files.walk(sources)) {
            for (var file :
                    files.filter(any -> any.toString().endsWith("Builder.java")).toList()) {
                var builder = Class.forName(sources.relativize(file)
                        .toString()
                        .replaceFirst("\\.java$", "")
                        .replaceAll("[/\\\\]", "."));
                var factories = missing(builder.getMethod("build").getReturnType(), builder);
                if (!factories.isEmpty()) {
                    var text = Files.readString(file);
                    changed.add(source(file.toUri(), text.substring(0, text.lastIndexOf('}')) + factories + "}\n"));
                }
            }
        }
        var options = List.of("--release", "17", "-g", "-parameters", "-proc:none", "-d", arguments[1]);
        if (!changed.isEmpty()
                && !ToolProvider.getSystemJavaCompiler()
                        .getTask(null, null, null, options, null, changed)
                        .call()) {
            throw new IllegalStateException("could not compile the builders in " + sources + " with their factories");
        }
    }

    private static String missing(Class<?> record, Class<?> builder) {
        return Stream.of(record.getConstructors())
                .filter(constructor -> Stream.of(builder.getMethods())
                        .noneMatch(method -> method.getName().equals(record.getSimpleName())
                                && Arrays.equals(method.getParameterTypes(), constructor.getParameterTypes())))
                .map(constructor -> "public static %1$s %2$s(%3$s) { return new %1$s(%4$s); }\n"
                        .formatted(
                                record.getCanonicalName(),
                                record.getSimpleName(),
                                joined(constructor, BuilderFactories::declaration),
                                joined(constructor, Parameter::getName)))
                .sorted()
                .collect(Collectors.joining());
    }

    private static String declaration(Parameter parameter) {
        return parameter.getParameterizedType().getTypeName().replace('$', '.') + " " + parameter.getName();
    }

    private static String joined(Constructor<?> constructor, Function<Parameter, String> text) {
        return Stream.of(constructor.getParameters()).map(text).collect(Collectors.joining(", "));
    }

    private static JavaFileObject source(URI name, String text) {
        return new SimpleJavaFileObject(name, JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }
}
