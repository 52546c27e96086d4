package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.Taint;
import java.util.List;

/** Fields of {@link Taint}. */
final class TaintFields {
    /** The taint that keeps regular pods off control plane nodes. */
    static final Taint CONTROL_PLANE = new Taint("node-role.kubernetes.io/control-plane", "", "NoSchedule");

    static final Field<String> KEY =
            text("key", TextCheck.TAINT_KEY, "The taint's key.").must().like("example.com/dedicated");
    static final Field<String> VALUE =
            text("value", TextCheck.LABEL_VALUE, "The taint's value.").like("database");
    static final Field<String> EFFECT = Field.of(
                    "effect",
                    new Choice(List.of("NoSchedule", "PreferNoSchedule", "NoExecute")),
                    "Effect on pods that do not tolerate the taint.")
            .must()
            .like("NoSchedule");

    static final Shape<Taint> SHAPE =
            Kinds.shape("taint", v -> new Taint(v.get(KEY), v.get(VALUE), v.get(EFFECT)), KEY, VALUE, EFFECT);

    private TaintFields() {}
}
