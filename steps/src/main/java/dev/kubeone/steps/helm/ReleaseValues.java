package dev.kubeone.steps.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.Documents;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.secret.FreeValue.Place;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.SecretsInValues;
import dev.kubeone.steps.step.InputFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The values of a Helm release, in order of increasing precedence.
 *
 * @param planned each is inline values as JSON, or a reference to one of the {@code files}
 */
record ReleaseValues(List<String> planned, NamedFiles files) {
    static ReleaseValues of(InputFamily numbered, NamedFiles files) {
        var texts = numbered.values();
        return new ReleaseValues(
                IntStream.range(0, texts.size())
                        .mapToObj(n -> texts.get(String.valueOf(n)))
                        .toList(),
                files);
    }

    /** @param n the release's position in the manifest */
    static ReleaseValues of(HelmRelease release, int n, NamedFiles files) {
        var values = new ArrayList<String>();
        for (var v = 0; v < release.values().size(); v++) {
            var file = files.reference(NamedFile.helmValues(n, v));
            if (!file.isEmpty()) {
                values.add(file);
            }
            if (!release.values().get(v).inline().isEmpty()) {
                values.add(UserContent.json(release.values().get(v).inline()));
            }
        }
        return new ReleaseValues(values, files);
    }

    /** The values for a plan, in which references also stand for the inline ones. */
    List<String> referenced() {
        return planned.stream().map(files::referenceTo).toList();
    }

    /** The documents with unresolved references. */
    List<JsonNode> trees() {
        return planned.stream()
                .flatMap(text -> Documents.parse(files.resolve(text)).stream())
                .map(Documents.Document::tree)
                .toList();
    }

    /** Whether the chart may receive anything other than the planned text. */
    boolean mayReference() {
        return planned.stream()
                .anyMatch(text -> !SecretsInValues.candidates(files.resolve(text), place(text))
                        .isEmpty());
    }

    /** The files that Helm receives. Each has one document, because Helm 3 ignores all but the first. */
    List<String> opened(Secrets secrets) {
        return resolved(secrets).stream()
                .flatMap(text -> Documents.split(text).stream())
                .toList();
    }

    private List<String> resolved(Secrets secrets) {
        return planned.stream()
                .map(text -> SecretsInValues.opened(files.resolve(text), place(text), secrets))
                .toList();
    }

    /** The documents as one text, for computing a digest. */
    Secret joined(Secrets secrets) {
        return new Secret(String.join("\0", resolved(secrets)));
    }

    List<Secret> secrets(Secrets secrets) {
        return planned.stream()
                .flatMap(text -> SecretsInValues.secrets(files.resolve(text), place(text), secrets).stream())
                .toList();
    }

    private static Place place(String text) {
        return NamedFiles.isReference(text) ? Place.FILE : Place.VALUE;
    }
}
