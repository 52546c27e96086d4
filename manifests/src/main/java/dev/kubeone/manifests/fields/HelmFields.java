package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.secret;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.FreeMap;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Values;
import dev.kubeone.model.manifest.HelmRelease;
import java.util.List;
import java.util.Map;

/** Fields of {@link HelmRelease}. */
final class HelmFields {

    static final Field<String> VALUES_FILE = text(
                    "valuesFile",
                    TextCheck.ANY,
                    "Path to a values file, relative to the manifest or else the working directory.")
            .like("./values.yaml");
    static final Field<Map<String, Object>> INLINE = Field.of(
                    "inline", new FreeMap(true), "Inline values, which are sealed for the worker.")
            .like("{replicaCount: 2}");
    static final Shape<HelmRelease.HelmValues> VALUES = Kinds.shape(
            "chart values", v -> new HelmRelease.HelmValues(v.get(VALUES_FILE), v.get(INLINE)), VALUES_FILE, INLINE);

    static final Field<String> USERNAME =
            secret("username", "Reference to the username.").like("env:CHARTS_USER");
    static final Field<String> PASSWORD =
            secret("password", "Reference to the password.").like("env:CHARTS_PASSWORD");
    static final Shape<HelmRelease.HelmAuth> AUTH = Kinds.shape(
            "chart credentials", v -> new HelmRelease.HelmAuth(v.get(USERNAME), v.get(PASSWORD)), USERNAME, PASSWORD);

    static final Field<String> CHART = text(
                    "chart",
                    TextCheck.ANY,
                    "Chart name, or path to a chart directory or `.tgz` archive relative to the manifest.")
            .like("podinfo");
    static final Field<String> CHART_URL = text(
                    "chartURL",
                    TextCheck.CHART_URL,
                    "URL of the packaged chart, as an alternative to `chart` and `repoURL`.")
            .like("oci://registry.example.com/charts/podinfo");
    static final Field<String> REPO_URL =
            text("repoURL", TextCheck.CHART_URL, "URL of the chart repository.").like("https://charts.example.com");
    static final Field<String> VERSION = text("version", TextCheck.ANY, "Chart version or version range.")
            .orDerived("the latest version")
            .like("6.7.1");
    static final Field<String> RELEASE_NAME = text("releaseName", TextCheck.RELEASE_NAME, "Name of the release.")
            .orDerived("`chart`, or its last element if it is a path")
            .like("podinfo");
    static final Field<String> NAMESPACE = text("namespace", TextCheck.NAMESPACE, "Namespace of the release.")
            .must()
            .like("podinfo");
    static final Field<Boolean> WAIT = flag("wait", "Wait until all resources of the release are ready.");
    static final Field<Boolean> INSECURE = flag("insecure", "Skip verification of the repository's TLS certificate.");
    static final Field<String> TIMEOUT = text("timeout", TextCheck.DURATION, "Timeout for Helm operations.")
            .or("5m")
            .like("10m");
    static final Field<List<HelmRelease.HelmValues>> VALUES_FIELD =
            Field.of("values", new ListOf<>(VALUES), "Chart values. Later entries take precedence.");
    static final Field<HelmRelease.HelmAuth> AUTH_FIELD =
            Field.of("auth", AUTH, "Credentials for the repository.").orNull();

    static final Shape<HelmRelease> SHAPE = Kinds.shape(
            "Helm release",
            HelmFields::release,
            CHART,
            CHART_URL,
            REPO_URL,
            VERSION,
            RELEASE_NAME,
            NAMESPACE,
            WAIT,
            INSECURE,
            TIMEOUT,
            VALUES_FIELD,
            AUTH_FIELD);

    private static HelmRelease release(Values v) {
        String name = v.get(RELEASE_NAME);
        return new HelmRelease(
                v.get(CHART),
                v.get(CHART_URL),
                v.get(REPO_URL),
                v.get(VERSION),
                name.isEmpty() ? nameOf(v.get(CHART)) : name,
                v.get(NAMESPACE),
                v.get(WAIT),
                v.get(INSECURE),
                v.get(TIMEOUT),
                v.get(VALUES_FIELD),
                v.get(AUTH_FIELD));
    }

    /** Returns the chart name, which is the last path element for a directory or a repository chart. */
    private static String nameOf(String chart) {
        String path = chart.replaceAll("/+$", "");
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private HelmFields() {}
}
