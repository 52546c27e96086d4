package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.LABEL_VALUE;
import static dev.kubeone.model.fields.TextCheck.TAINT_KEY;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;

/**
 * A Kubernetes taint.
 *
 * @param key The taint's key.
 * @param value The taint's value.
 * @param effect Effect on pods that do not tolerate the taint.
 */
@Block("taint")
public record Taint(
        @Field(is = TAINT_KEY, required = true, like = "example.com/dedicated")
        String key,

        @Field(is = LABEL_VALUE, like = "database") String value,

        @Field(
                oneOf = {"NoSchedule", "PreferNoSchedule", "NoExecute"},
                required = true,
                like = "NoSchedule")
        String effect) {}
