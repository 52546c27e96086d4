package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.VERSION;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;

/**
 * The desired Kubernetes version, without a leading v.
 *
 * @param kubernetes Kubernetes version to install.
 */
@Block("versions")
public record Versions(
        @Field(is = VERSION, required = true, like = Field.DEFAULT_VERSION)
        String kubernetes) {}
