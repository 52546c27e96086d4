package dev.kubeone.worker;

import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.secret.AllowedReferences;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.model.secret.WorkerSecrets;
import dev.kubeone.sealing.AllowedSigners;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.SignerLimits;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.steps.secrets.SecretsInValues;
import dev.kubeone.workflows.trust.Reach;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the names, hosts and secrets of a request with the limits of a signer. Whatever is not listed is refused. */
record RequestNeeds(Reach reach, WorkerKey key) implements AllowedSigners.Need {
    private static final String OTHER_CLUSTER = "use a secret that was sealed for another cluster";

    @Override
    public Optional<String> beyond(SignerLimits limits) {
        if (reach.extent() == Reach.Extent.EVERYTHING) {
            return Optional.of("make this kind of request");
        }
        return reach.clusters().stream()
                .filter(name -> !limits.permits(name))
                .findFirst()
                .map(name -> "act on " + name)
                .or(() -> otherHost(limits.hosts()))
                .or(() -> otherSecret(limits));
    }

    private Optional<String> otherHost(List<String> permitted) {
        if (permitted.contains("*")) {
            return Optional.empty();
        }
        if (reach.extent() == Reach.Extent.ANY_HOST) {
            return Optional.of("connect to hosts that are not in the manifest, which needs hosts=\"*\"");
        }
        return reach.hosts().stream()
                .flatMap(host -> host.bastion().isEmpty()
                        ? Stream.of(host.publicAddress())
                        : Stream.of(host.publicAddress(), host.bastion()))
                .filter(address -> permitted.stream().noneMatch(pattern -> matches(pattern, address)))
                .findFirst()
                .map(address -> "connect to " + address + ", which is not among its hosts");
    }

    /** Names are not resolved, because the requester may control their records. */
    private static boolean matches(String pattern, String address) {
        var name = address.toLowerCase(Locale.ROOT);
        return IpAddress.parse(address)
                .map(ip -> pattern.equals(name)
                        || Cidr.parse(pattern)
                                .filter(network -> network.contains(ip))
                                .isPresent())
                .orElseGet(() -> pattern.startsWith("*.") ? name.endsWith(pattern.substring(1)) : pattern.equals(name));
    }

    private Optional<String> otherSecret(SignerLimits limits) {
        if (reach.hosts().stream().anyMatch(HostConfig::local)) {
            return Optional.of("act on the worker's own machine");
        }
        try {
            return otherSecret(limits, documents());
        } catch (SealingException | OperatorException closed) {
            return Optional.of(OTHER_CLUSTER + " or for another worker key");
        }
    }

    private Optional<String> otherSecret(SignerLimits limits, List<String> documents) {
        var references = documents.stream().flatMap(RequestNeeds::references).toList();
        // A backup decrypts sealed values anywhere in the manifest's text, and JSON escapes can hide one in a file.
        if (!sealedForItsCluster(Stream.concat(documents.stream(), references.stream()))) {
            return Optional.of(OTHER_CLUSTER + ", or by an older client");
        }
        var allowed = AllowedReferences.of(Map.of(AllowedReferences.VARIABLE, String.join(",", limits.references())));
        return Stream.concat(reach.hosts().stream().flatMap(RequestNeeds::keys), references.stream())
                .filter(reference -> !reference.startsWith(Sealer.PREFIX) && !listed(reference, allowed))
                .findFirst()
                .map(reference -> "use " + reference + ", which is not among its references");
    }

    /** A request for host keys has no manifest. Its passphrases only unlock listed keys, and never leave the worker. */
    private boolean sealedForItsCluster(Stream<String> texts) {
        var manifest = reach.manifest();
        return manifest == null
                || texts.flatMap(text -> SecretRef.SEALED_IN_TEXT.matcher(text).results())
                        .allMatch(found -> ClusterSecrets.isFor(manifest.name(), found.group()));
    }

    /** Everything from which a step can take a reference. Each string in them counts, whatever its field. */
    private List<String> documents() {
        var opened = Optional.ofNullable(reach.manifest())
                .map(sent -> new UserContent(sent, reach.files()).opened(value -> open(sent.name(), value)));
        var manifest = opened.map(UserContent::manifest).orElse(null);
        var files = opened.map(UserContent::files).orElse(reach.files());
        var request = Json.MAPPER.createObjectNode();
        request.set("manifest", Json.MAPPER.valueToTree(manifest == null ? reach.hosts() : manifest));
        request.set("credentials", Json.MAPPER.valueToTree(files.credentials()));
        return Stream.concat(
                        Stream.of(request.toString()),
                        files.named().fields().keySet().stream().flatMap(field -> files.named().text(field).stream()))
                .toList();
    }

    private byte[] open(String cluster, String sealed) {
        if (!ClusterSecrets.isFor(cluster, sealed)) {
            throw FailureKind.CREDENTIALS.error("open a sealed value", cluster, "it is for another cluster", "");
        }
        return ClusterSecrets.bytes(key::open, sealed);
    }

    private static Stream<String> references(String document) {
        return SecretsInValues.candidates(document, FreeValue.Place.SECRET).stream()
                .map(found -> found.value())
                .filter(value -> value.kind() != FreeValue.Kind.TEXT)
                .map(FreeValue::text);
    }

    private static Stream<String> keys(HostConfig host) {
        var agent = host.sshAgentSocket();
        return Stream.concat(
                Stream.of(host.sshPrivateKeyFile(), host.sshCertFile(), host.bastionPrivateKeyFile())
                        .filter(file -> !file.isEmpty())
                        .map(file -> "file:" + file),
                agent.isEmpty() ? Stream.empty() : Stream.of(agent.startsWith("env:") ? agent : "file:" + agent));
    }

    private static boolean listed(String reference, AllowedReferences allowed) {
        if (reference.startsWith("env:")) {
            return allowed.allows(reference.substring("env:".length()));
        }
        try {
            var file = WorkerSecrets.real(Path.of(reference.substring("file:".length())));
            return allowed.paths().stream().map(WorkerSecrets::real).anyMatch(file::startsWith);
        } catch (InvalidPathException noFile) {
            return false;
        }
    }
}
