package dev.kubeone.manifests.reference;

import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.MultiLine;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.ShapeField;
import dev.kubeone.manifests.schema.YamlPath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Renders the fields of a shape as commented YAML. Unused fields are commented out with a {@code #} in the first
 * column, so removing it enables them.
 */
final class ExampleLines {
    private static final int WIDTH = 110;

    private final Predicate<String> used;
    private final boolean unused;
    private final List<String> lines = new ArrayList<>();

    /**
     * @param used whether the field with a path pattern, or any of its children, is enabled
     * @param unused whether to include unused fields
     */
    ExampleLines(Predicate<String> used, boolean unused) {
        this.used = used;
        this.unused = unused;
    }

    List<String> of(Shape<?> shape) {
        fields(shape, YamlPath.ROOT, "", true);
        return lines;
    }

    private void fields(Shape<?> shape, YamlPath path, String indent, boolean inUse) {
        String dash = indent;
        for (ShapeField field : shape.fields()) {
            YamlPath place = path.child(field.name());
            boolean active = inUse && used.test(place.pattern());
            if (active || unused) {
                field(field, place, dash, active);
                dash = dash.replace('-', ' ');
            }
        }
    }

    private void field(ShapeField field, YamlPath path, String indent, boolean active) {
        String plain = indent.replace('-', ' ');
        comment(field, plain, active);
        Shape<?> inner = Shape.in(field.type());
        if (inner == null || inner.fields().isEmpty()) {
            leaf(field, indent, active);
            return;
        }
        line(indent + field.name() + ":", active);
        if (field.type() instanceof ListOf<?>) {
            fields(inner, path.item(0), plain + "  - ", active);
        } else if (field.type() instanceof MapOf<?>) {
            line(plain + "  " + firstKey(field.example()) + ":", active);
            fields(inner, path.key("key"), plain + "    ", active);
        } else {
            fields(inner, path, plain + "  ", active);
        }
    }

    private void leaf(ShapeField field, String indent, boolean active) {
        if (field.type() instanceof MultiLine) {
            line(indent + field.name() + ": |", active);
            String inside = indent.replace('-', ' ') + "  ";
            ExampleCertificate.PEM.lines().forEach(text -> line(inside + text, active));
        } else {
            line(indent + field.name() + ": " + value(field), active);
        }
    }

    private void comment(ShapeField field, String indent, boolean active) {
        String fallback = field.defaultText().isEmpty() ? "" : " Default: " + field.defaultText() + ".";
        String text = (field.meaning() + fallback).replace("`", "");
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ", -1)) {
            if (line.length() + word.length() > WIDTH - indent.length()) {
                line(indent + "# " + line.toString().strip(), active);
                line.setLength(0);
            }
            line.append(word).append(' ');
        }
        line(indent + "# " + line.toString().strip(), active);
    }

    private void line(String text, boolean active) {
        lines.add((active ? "" : "#") + text);
    }

    private static String value(ShapeField field) {
        String value = ExampleValue.of(field);
        return value.isEmpty() ? "\"\"" : value;
    }

    /** Returns {@code docker.io} for <code>{docker.io: {}}</code>. */
    private static String firstKey(String example) {
        return Arrays.stream(example.split("[{:]"))
                .filter(word -> !word.isBlank())
                .findFirst()
                .orElse("key");
    }

    /** A placeholder certificate for example manifests. */
    static final class ExampleCertificate {
        static final String PEM = """
            -----BEGIN CERTIFICATE-----
            MIIBgjCCASegAwIBAgIULousRg55JVGsSGM/FkOA/T5FE0kwCgYIKoZIzj0EAwIw
            FTETMBEGA1UEAwwKRXhhbXBsZSBDQTAgFw0yNjExMjMwNjU1NThaGA8yMTI2MTAz
            MDA2NTU1OFowFTETMBEGA1UEAwwKRXhhbXBsZSBDQTBZMBMGByqGSM49AgEGCCqG
            SM49AwEHA0IABJ6gb29te2T2sjyYRW9hKw7sfCFBD7RitTIRAEwiqcp4K6NP2WAa
            3Jb56DHa1jwdi1nH0pBX4SwID4JY0jOLXWCjUzBRMB0GA1UdDgQWBBSP7lCHJG5H
            g+zX1qZEyiE5GTYsXzAfBgNVHSMEGDAWgBSP7lCHJG5Hg+zX1qZEyiE5GTYsXzAP
            BgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0kAMEYCIQDrD1l5QmsX2TnMslPa
            FerbpxQg19SD2d+z14K1dpJP8AIhALrlFxOS8pkXC0XAgVETav8Ay4rS1V1XlCh3
            zkseTZHj
            -----END CERTIFICATE-----
            """;

        private ExampleCertificate() {}
    }
}
