package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.DATA_OBJECT;
import static dev.kubeone.model.fields.TextCheck.LABEL_NAME;
import static dev.kubeone.model.fields.TextCheck.PARAMETER;
import static dev.kubeone.model.fields.TextCheck.RELEASE_NAME;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import java.util.List;
import java.util.Map;

/**
 * Kubernetes manifests to apply to the cluster.
 *
 * @param enable Apply the listed addons. KubeOne ignores this field.
 * @param globalParams Template parameters for all addons. An addon's {@code params} take precedence. KubeOne ignores this field.
 * @param path Directory of manifests to apply, absolute or relative to the manifest's directory.
 * @param addons Addons to apply or delete.
 * @param deleteData Objects to delete with their user data once no addon, component or Helm release contains them.
 */
@Block("addons")
public record Addons(
        @Field(or = "true") Boolean enable,

        @Field(keys = PARAMETER, as = Form.PARAMETER, like = "{region: eu}")
        Map<String, String> globalParams,

        @Field(like = "./addons") String path,
        List<Addon> addons,

        @Field(is = DATA_OBJECT, like = "[PersistentVolumeClaim/shop/data]")
        List<String> deleteData) {
    public Addons {
        globalParams = Sorted.copyOf(globalParams);
        addons = List.copyOf(addons);
        deleteData = List.copyOf(deleteData);
    }

    /**
     * An addon listed in the manifest.
     *
     * @param name Name of a built-in addon or of a directory in {@code path}.
     * @param params Template parameters. {@code env:NAME} reads an environment variable. Secrets are sealed.
     * @param disableTemplating Apply the addon's files without rendering them as templates.
     * @param delete Remove the addon from the cluster.
     * @param dependsOn Helm releases to deploy before this addon, by {@code releaseName}.
     */
    @Block("addon")
    public record Addon(
            @Field(is = LABEL_NAME, required = true, like = "backups-restic")
            String name,

            @Field(keys = PARAMETER, as = Form.PARAMETER, like = "{s3Bucket: demo-backups}")
            Map<String, String> params,

            boolean disableTemplating,
            boolean delete,

            @Field(is = RELEASE_NAME, like = "[cert-manager]")
            List<String> dependsOn) {
        public Addon {
            params = Sorted.copyOf(params);
            dependsOn = List.copyOf(dependsOn);
        }
    }
}
