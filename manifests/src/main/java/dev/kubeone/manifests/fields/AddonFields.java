package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.parameters;
import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.Addons;
import java.util.List;
import java.util.Map;

/** Fields of {@link Addons}. */
final class AddonFields {

    static final Field<String> NAME = text(
                    "name", TextCheck.LABEL_NAME, "Name of a built-in addon or of a directory in `path`.")
            .must()
            .like("backups-restic");
    static final Field<Map<String, String>> PARAMS = parameters(
                    "params", "Template parameters. `env:NAME` reads an environment variable. Secrets are sealed.")
            .like("{s3Bucket: demo-backups}");
    static final Field<Boolean> DISABLE_TEMPLATING =
            flag("disableTemplating", "Apply the addon's files without rendering them as templates.");
    static final Field<Boolean> DELETE = flag("delete", "Remove the addon from the cluster.");
    static final Field<List<String>> DEPENDS_ON = texts(
                    "dependsOn", TextCheck.RELEASE_NAME, "Helm releases to deploy before this addon, by `releaseName`.")
            .like("[cert-manager]");
    static final Shape<Addons.Addon> ADDON = Kinds.shape(
            "addon",
            v -> new Addons.Addon(
                    v.get(NAME), v.get(PARAMS), v.get(DISABLE_TEMPLATING), v.get(DELETE), v.get(DEPENDS_ON)),
            NAME,
            PARAMS,
            DISABLE_TEMPLATING,
            DELETE,
            DEPENDS_ON);

    static final Field<Boolean> ENABLE = Field.of(
                    "enable", Kinds.SWITCH, "Apply the listed addons. KubeOne ignores this field.")
            .or(true);
    static final Field<Map<String, String>> GLOBAL_PARAMS = parameters(
                    "globalParams",
                    "Template parameters for all addons. An addon's `params` take precedence. KubeOne ignores "
                            + "this field.")
            .like("{region: eu}");
    static final Field<String> PATH = text(
                    "path",
                    TextCheck.ANY,
                    "Directory of manifests to apply, absolute or relative to the manifest's directory.")
            .like("./addons");
    static final Field<List<Addons.Addon>> ADDONS =
            Field.of("addons", new ListOf<>(ADDON), "Addons to apply or delete.");
    static final Field<List<String>> DELETE_DATA = texts(
                    "deleteData",
                    TextCheck.DATA_OBJECT,
                    "Objects to delete with their user data once no addon, component or Helm release contains them.")
            .like("[PersistentVolumeClaim/shop/data]");
    static final Shape<Addons> SHAPE = Kinds.shape(
            "addons",
            v -> new Addons(v.get(ENABLE), v.get(GLOBAL_PARAMS), v.get(PATH), v.get(ADDONS), v.get(DELETE_DATA)),
            ENABLE,
            GLOBAL_PARAMS,
            PATH,
            ADDONS,
            DELETE_DATA);

    private AddonFields() {}
}
