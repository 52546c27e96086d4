package dev.kubeone.helm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.marcnuri.helm.DryRun;
import com.marcnuri.helm.Helm;
import dev.kubeone.catalog.templates.BadTemplateException;
import dev.kubeone.catalog.templates.GoLiterals;
import dev.kubeone.catalog.templates.TemplateEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Renders templates with the Helm engine. Each file is evaluated by one line in the notes of a temporary chart, so
 * {@code $} refers to the data and files can define named templates.
 */
public final class HelmTemplates implements TemplateEngine {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String CHART = "apiVersion: v2\nname: chart\nversion: 0.0.0\n";

    @Override
    public Map<String, String> render(Map<String, String> files, Map<String, ?> data) {
        var templated = new TreeMap<>(files);
        templated.values().removeIf(text -> !text.contains("{{"));
        var rendered = new TreeMap<>(files);
        if (!templated.isEmpty()) {
            rendered.putAll(engine(templated, data));
        }
        return rendered;
    }

    @Override
    public String dryRun(Chart chart) {
        NativeHelm.whyNot().ifPresent(why -> {
            throw new BadTemplateException(chart.release(), why);
        });
        try (var directory = new TemporaryDirectory("kubeone-chart")) {
            for (var file : chart.files().entrySet()) {
                directory.write("chart/" + file.getKey(), file.getValue());
            }
            var command = new Helm(directory.path().resolve("chart"))
                    .install()
                    .withName(chart.release())
                    .withNamespace(chart.namespace())
                    .withKubeVersion(chart.kubernetes())
                    .clientOnly()
                    .dryRun()
                    .withDryRunOption(DryRun.CLIENT)
                    .withKubeConfig(directory.write("kubeconfig", ""));
            for (var n = 0; n < chart.values().size(); n++) {
                command.withValuesFile(
                        directory.write("values-" + n + ".yaml", chart.values().get(n)));
            }
            return command.call().getOutput();
        } catch (IllegalStateException e) {
            throw new BadTemplateException(
                    chart.release(), String.valueOf(e.getMessage()).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("could not prepare the chart", e);
        } finally {
            TerminationSignals.giveBack();
        }
    }

    private static Map<String, String> engine(SortedMap<String, String> files, Map<String, ?> data) {
        var paths = List.copyOf(files.keySet());
        var texts = List.copyOf(files.values());
        try (var chart = new TemporaryDirectory("kubeone-templates")) {
            chart.write("Chart.yaml", CHART);
            // A values file would turn integers into floats. Only the worker can read the directory, because
            // parameters may be secrets.
            chart.write(
                    "templates/_data.tpl",
                    "{{ define \"kubeone.data\" }}{{ $_ := set . \"data\" " + GoLiterals.of(data) + " }}{{ end }}");
            for (var n = 0; n < paths.size(); n++) {
                chart.write("file" + n, texts.get(n));
            }
            chart.write(
                    "templates/NOTES.txt",
                    IntStream.range(0, paths.size())
                            .mapToObj(HelmTemplates::call)
                            .collect(Collectors.joining("\n")));
            return texts(output(chart.path(), chart.write("kubeconfig", ""), files), paths);
        } catch (IOException e) {
            throw new UncheckedIOException("could not prepare the templates", e);
        }
    }

    /** Wraps the output in one line of JSON, to separate it from the other files and from Helm's report. */
    private static String call(int n) {
        return "{{ $own := dict }}{{ include \"kubeone.data\" $own }}" + "{{ dict \"n\" " + n
                + " \"text\" (tpl (.Files.Get \"file" + n + "\") $own.data) | toJson }}";
    }

    private static String output(Path chart, Path kubeconfig, Map<String, String> files) {
        var missing = NativeHelm.whyNot();
        if (missing.isPresent()) {
            throw new BadTemplateException("", missing.get());
        }
        try {
            // The template command would fail if the user's kubeconfig is broken, and let lookup read its cluster.
            return new Helm(chart)
                    .install()
                    .withName("chart")
                    .clientOnly()
                    .dryRun()
                    .withDryRunOption(DryRun.CLIENT)
                    .withKubeConfig(kubeconfig)
                    .call()
                    .getOutput();
        } catch (IllegalStateException e) {
            throw TemplateFault.of(String.valueOf(e.getMessage()), files);
        } finally {
            TerminationSignals.giveBack();
        }
    }

    private static Map<String, String> texts(String output, List<String> paths) throws JsonProcessingException {
        var texts = new TreeMap<String, String>();
        for (var line : output.lines().toList()) {
            if (line.startsWith("{")) {
                var file = JSON.readTree(line);
                texts.put(paths.get(file.get("n").asInt()), file.get("text").asText());
            }
        }
        return texts;
    }
}
