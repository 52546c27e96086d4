package dev.kubeone.manifests.gaps;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.BooleanValue;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Text;
import dev.kubeone.manifests.schema.UnknownFields;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Parses the bundled list of gaps. An error in the list is a build defect. */
final class GapsFile {
    private static final String NAME = "gaps.yaml";
    private static final UnknownFields REFUSED =
            (path, name, key, known, diagnostics) -> diagnostics.problem(path, key, "is not a known field", "");

    private static final Field<String> PATH = text("path");
    private static final Field<String> EFFECT =
            Field.of("effect", new Choice(List.of("blocks", "warns")), "").must();
    private static final Field<Boolean> DEFAULT_HAPPENS =
            Field.of("defaultHappens", new BooleanValue(), "").or(false);
    private static final Field<String> REASON = text("reason");
    private static final Field<String> INSTEAD = text("instead");
    private static final Shape<Gap> GAP = new Shape<>(
            "gap",
            REFUSED,
            v -> new Gap(v.get(PATH), effect(v.get(EFFECT)), v.get(DEFAULT_HAPPENS), v.get(REASON), v.get(INSTEAD)),
            PATH,
            EFFECT,
            DEFAULT_HAPPENS,
            REASON,
            INSTEAD);
    private static final Field<List<Gap>> GAPS =
            Field.of("gaps", new ListOf<>(GAP), "").must();
    private static final Shape<List<Gap>> FILE = new Shape<>("gaps", REFUSED, v -> v.get(GAPS), GAPS);

    private GapsFile() {}

    static List<Gap> read() {
        Diagnostics diagnostics = new Diagnostics();
        List<Gap> gaps = YamlTree.parse(content(), diagnostics)
                .map(root -> FILE.read(root, YamlPath.ROOT, diagnostics))
                .orElseGet(List::of);
        if (!diagnostics.problems().isEmpty()) {
            throw new IllegalStateException(NAME + ": " + diagnostics.problems());
        }
        return gaps;
    }

    private static Gap.Effect effect(String word) {
        return word.equals("blocks") ? Gap.Effect.blocks : Gap.Effect.warns;
    }

    private static Field<String> text(String name) {
        return Field.of(name, new Text(TextCheck.ANY), "").must();
    }

    private static String content() {
        try (InputStream stream = GapsFile.class.getResourceAsStream(NAME)) {
            if (stream == null) {
                throw new IllegalStateException(NAME + " is missing from this build");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + NAME, e);
        }
    }
}
