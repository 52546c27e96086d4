package dev.kubeone.manifests.loading;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.yaml.TracedText;
import dev.kubeone.manifests.yaml.YamlAdditions;
import dev.kubeone.manifests.yaml.YamlDraft;
import dev.kubeone.manifests.yaml.YamlList;
import dev.kubeone.manifests.yaml.YamlMap;
import dev.kubeone.manifests.yaml.YamlPlace;
import dev.kubeone.manifests.yaml.YamlScalar;
import dev.kubeone.manifests.yaml.YamlValue;
import dev.kubeone.manifests.yaml.YamlWriting;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.imports.Imported;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The text of a manifest while an import completes it. Its comments are kept. */
public final class ImportedManifest {
    private static final YamlPlace HOSTS = YamlPlace.of("controlPlane", "hosts");
    private static final YamlPlace NODE_SETS = YamlPlace.of("controlPlane", "nodeSets");

    /** A cluster of kubeadm has its own pod network and addons. */
    private static final String FRESH = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            cloudProvider:
              none: {}
            clusterNetwork:
              cni:
                external: {}
            features:
              metricsServer:
                enable: false
              nodeLocalDNS:
                deploy: false
            """;

    /** The fields of a host by those in the {@code ssh} block of a node set. */
    private static final Map<String, String> OF_NODE_SET = new TreeMap<>(Map.of(
            "port",
            "sshPort",
            "username",
            "sshUsername",
            "privateKeyFile",
            "sshPrivateKeyFile",
            "certFile",
            "sshCertFile",
            "agentSocket",
            "sshAgentSocket",
            "bastion",
            "bastion",
            "bastionPort",
            "bastionPort",
            "bastionUser",
            "bastionUser",
            "bastionHostPublicKey",
            "bastionHostPublicKey"));

    private final boolean fresh;
    private final List<String> notes = new ArrayList<>();
    private YamlDraft draft;
    private boolean seeded;

    private ImportedManifest(String text, boolean fresh, String file) {
        this.fresh = fresh;
        this.draft = YamlDraft.of(TracedText.of(text), new Diagnostics())
                .orElseThrow(() -> FailureKind.MANIFEST.error(
                        "read the manifest",
                        file,
                        "it is not a valid YAML mapping",
                        "for details, run: kubeone-client validate -m " + file));
    }

    /** @param name "" for the name that kubeadm has */
    public static ImportedManifest fresh(String name) {
        var manifest = new ImportedManifest(FRESH, true, "");
        if (!name.isEmpty()) {
            manifest.add(YamlPlace.of("name"), YamlScalar.text(name));
        }
        return manifest;
    }

    public static ImportedManifest of(ManifestSource source) {
        var manifest = new ImportedManifest(
                FileText.of(ManifestSource.content(source.file(), source.directory())), false, source.file());
        if (manifest.draft
                .get(YamlPlace.of("apiVersion"))
                .filter(YamlScalar.text(KubeOneCluster.API_VERSION)::same)
                .isEmpty()) {
            throw FailureKind.MANIFEST.error(
                    "read the manifest",
                    source.file(),
                    "its apiVersion is not " + KubeOneCluster.API_VERSION,
                    "convert it first: kubeone-client config migrate -m " + source.file());
        }
        return manifest;
    }

    /**
     * Makes a host the only control plane, in place of any node sets.
     *
     * @param access the host's fields; empty to use the manifest's hosts
     * @param terraform whether the hosts may come from elsewhere
     */
    public void reachAt(Map<String, String> access, boolean terraform) {
        var hasHosts = terraform
                || draft.get(HOSTS)
                        .filter(hosts ->
                                hosts instanceof YamlList list && !list.items().isEmpty())
                        .isPresent();
        if (hasHosts ? !access.isEmpty() : !access.containsKey("publicAddress")) {
            throw FailureKind.USAGE.error(
                    "import the cluster",
                    "",
                    hasHosts
                            ? "the manifest has hosts, so --host and the SSH flags do not apply"
                            : "no control plane is known",
                    hasHosts ? "omit them" : "specify one with --host ADDRESS");
        }
        if (hasHosts) {
            return;
        }
        var fields = new LinkedHashMap<String, YamlValue>();
        access.forEach((field, value) -> fields.put(
                field,
                field.endsWith("Port") && value.matches("\\d{1,5}")
                        ? YamlScalar.number(Integer.parseInt(value))
                        : YamlScalar.text(value)));
        OF_NODE_SET.forEach(
                (from, to) -> draft.get(NODE_SETS.child(0).child("ssh").child(from))
                        .ifPresent(value -> fields.putIfAbsent(to, value)));
        add(HOSTS, YamlAdditions.list(List.of(YamlAdditions.completed(YamlMap.empty(), fields))));
        if (draft.get(NODE_SETS).isPresent()) {
            draft.remove(NODE_SETS);
            notes.add("controlPlane.nodeSets became controlPlane.hosts; runs do not create or delete those machines");
        }
        seeded = true;
    }

    public boolean seeded() {
        return seeded;
    }

    public boolean isFresh() {
        return fresh;
    }

    /** Returns a valid manifest for the request, with placeholders for what only the cluster knows. */
    public byte[] readable() {
        var text = text();
        if (fresh) {
            text += "versions: {kubernetes: " + KubernetesReleases.bundled().defaultVersion() + "}\n";
            text += draft.get(YamlPlace.of("name")).isPresent() ? "" : "name: imported\n";
        }
        return text.getBytes(UTF_8);
    }

    public void complete(Imported imported) {
        for (var addition : imported.additions()) {
            var place = new YamlPlace(addition.path());
            var value = YamlAdditions.parse(addition.yaml(), "value");
            if (place.steps().size() == 2 && place.steps().get(1).equals("hosts") && value instanceof YamlList hosts) {
                value = YamlAdditions.list(hosts.items().stream()
                        .<YamlValue>map(host -> YamlAdditions.completed((YamlMap) host, sharedAccess()))
                        .toList());
            }
            add(place, value);
        }
        notes.addAll(imported.notes());
    }

    /** The SSH settings of the first host, without its host key. */
    private Map<String, YamlValue> sharedAccess() {
        var fields = new LinkedHashMap<String, YamlValue>();
        draft.get(HOSTS.child(0))
                .filter(YamlMap.class::isInstance)
                .ifPresent(host -> fields.putAll(((YamlMap) host).entries()));
        fields.keySet().removeIf(field -> !field.matches("(ssh|bastion).*") || field.equals("sshHostPublicKey"));
        return fields;
    }

    private void add(YamlPlace place, YamlValue value) {
        if (!YamlAdditions.add(draft, place, value)) {
            notes.add(
                    place.path().text()
                            + " is not imported, because the manifest's text has no place for it; set it where the host is defined");
        }
        // Each change is written before the next, which may refer to it.
        var result = draft.result();
        if (!result.kept()) {
            notes.add("the manifest's comments and layout could not be kept");
        }
        draft = YamlDraft.of(TracedText.of(result.text().text()), new Diagnostics())
                .orElseThrow();
    }

    /** A new manifest gets the order of the reference. */
    public String text() {
        if (!fresh) {
            return draft.result().text().text();
        }
        var ordered = new LinkedHashMap<String, YamlValue>();
        ClusterFields.SHAPE
                .fields()
                .forEach(
                        field -> draft.values().get(field.name()).ifPresent(value -> ordered.put(field.name(), value)));
        return YamlWriting.document(YamlAdditions.completed(YamlMap.empty(), ordered));
    }

    public List<String> notes() {
        return notes.stream().distinct().toList();
    }
}
