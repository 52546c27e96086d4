package dev.kubeone.model.manifest;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import org.jspecify.annotations.Nullable;

/** @param deploy Deploy machine-controller, which provisions dynamic workers. */
@Block("machine-controller")
public record MachineController(
        @Field(shown = "true for all providers except `none`", like = "true") @Nullable
        Boolean deploy) {}
