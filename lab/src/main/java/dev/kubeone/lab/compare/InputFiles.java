package dev.kubeone.lab.compare;

import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.model.failure.FileFault;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the files of a comparison, and reports an unusable one as bad input. */
final class InputFiles {
    private static final String RENDER_FIRST =
            "Pass plain Kubernetes manifests; render a chart or a kustomization to a file first.";

    private InputFiles() {}

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (CharacterCodingException e) {
            throw new BadInputException(file + " is not UTF-8 text. " + RENDER_FIRST, e);
        } catch (IOException e) {
            throw new BadInputException("cannot read " + file + ": " + FileFault.why(e) + ". Check the path.", e);
        }
    }

    static List<KubeObject> objects(Path file) {
        try {
            var objects = Manifests.parse(text(file));
            if (objects.isEmpty()) {
                throw new BadInputException(file + " contains no objects. " + RENDER_FIRST);
            }
            return objects;
        } catch (BadManifestException e) {
            throw new BadInputException("cannot parse " + file + ", " + e.getMessage() + ". " + RENDER_FIRST, e);
        }
    }
}
