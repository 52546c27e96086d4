package dev.kubeone.manifests.templates;

import dev.kubeone.catalog.templates.BadTemplateException;
import dev.kubeone.catalog.templates.TemplateEngine;
import dev.kubeone.manifests.gotemplate.CheckedTemplate;
import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.manifests.gotemplate.PlainData;
import dev.kubeone.manifests.gotemplate.Vocabulary;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files of one addon or component, checked against their data.
 *
 * @param files by path
 */
public record Templates(Map<String, CheckedTemplate> files, Go.Struct data) {
    static Templates of(Map<String, String> texts, Go.Struct data, Vocabulary vocabulary) {
        var files = new TreeMap<String, CheckedTemplate>();
        texts.forEach((path, text) -> files.put(path, CheckedTemplate.of(text, data, vocabulary)));
        return new Templates(files, data);
    }

    /** @throws BadTemplateException for the first problem */
    public Map<String, String> render(TemplateEngine engine) {
        var texts = new TreeMap<String, String>();
        files.forEach((path, checked) -> {
            if (!checked.problems().isEmpty()) {
                throw new BadTemplateException(path, checked.problems().get(0).text());
            }
            texts.put(path, checked.text());
        });
        return engine.render(texts, PlainData.of(texts.values()).members(data));
    }

    /** Omits the data, which may contain secrets. */
    @Override
    public String toString() {
        return files.keySet().toString();
    }
}
