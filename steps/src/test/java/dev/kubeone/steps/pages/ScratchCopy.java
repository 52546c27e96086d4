package dev.kubeone.steps.pages;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The product with a page's changes applied. Only the changed files are copied; the rest is on the class path. */
public final class ScratchCopy {
    private static final Path CHECKOUT = Path.of("..");
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String BUILDERS = "io.soabase.recordbuilder.processor.RecordBuilderProcessor";
    private static final String SOURCES = "/src/main/java/";

    static {
        // Otherwise class loaders share open JAR files, and closing one interrupts the reads of another test.
        URLConnection.setDefaultUseCaches("jar", false);
    }

    private final Path folder;
    private final List<Path> written = new ArrayList<>();

    /** @throws IllegalStateException if an added file already exists, or an edit does not match its file */
    public ScratchCopy(Path folder, Page page) throws IOException {
        this.folder = folder;
        for (var added : page.added().entrySet()) {
            if (Files.exists(CHECKOUT.resolve(added.getKey()))) {
                throw new IllegalStateException(added.getKey() + " is there already");
            }
            write(added.getKey(), added.getValue());
        }
        for (var changed : page.changed().entrySet()) {
            var text = Files.readString(CHECKOUT.resolve(changed.getKey()));
            for (var edit : changed.getValue()) {
                text = edit.in(text);
            }
            write(changed.getKey(), text);
        }
    }

    private void write(String file, String text) throws IOException {
        var path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        written.add(Files.writeString(path, text));
    }

    /** @throws IllegalStateException with the compiler output if compilation fails */
    public void compile() throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var said = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            var options = List.of(
                    "-processor",
                    BUILDERS,
                    "-parameters",
                    "-Xdiags:verbose",
                    "-d",
                    classes().toString(),
                    "-cp",
                    CLASS_PATH);
            var sources = files.getJavaFileObjectsFromPaths(written.stream()
                    .filter(path -> path.toString().endsWith(".java"))
                    .toList());
            if (!compiler.getTask(said, files, null, options, null, sources).call()) {
                throw new IllegalStateException(said.toString());
            }
        }
    }

    private Path classes() throws IOException {
        return Files.createDirectories(folder.resolve("classes"));
    }

    /**
     * Runs a function inside the copy, in a class loader that reloads every product class, and returns its result.
     *
     * @param look receives the copy's Java source directory of the steps module
     */
    public Map<String, String> seen(Class<? extends Function<Path, Map<String, String>>> look) throws Exception {
        var outside = Thread.currentThread().getContextClassLoader();
        try (var loader = new URLClassLoader(urls(), ClassLoader.getPlatformClassLoader())) {
            // Libraries discover their service providers through the context class loader.
            Thread.currentThread().setContextClassLoader(loader);
            var inside =
                    loader.loadClass(look.getName()).getDeclaredConstructor().newInstance();
            @SuppressWarnings("unchecked") // the same class in another class loader
            var answer = ((Function<Path, Map<String, String>>) inside).apply(folder.resolve("steps" + SOURCES));
            return answer;
        } finally {
            Thread.currentThread().setContextClassLoader(outside);
        }
    }

    private URL[] urls() throws IOException {
        var resources = written.stream()
                .map(path -> folder.relativize(path).toString())
                .map(path -> folder.resolve(path.replaceFirst("(/src/main/[a-z]+/).*", "$1")));
        var product = Arrays.stream(CLASS_PATH.split(File.pathSeparator)).map(Path::of);
        return Stream.of(Stream.of(classes()), resources, product)
                .flatMap(paths -> paths)
                .distinct()
                .map(ScratchCopy::url)
                .toArray(URL[]::new);
    }

    private static URL url(Path path) {
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }
}
