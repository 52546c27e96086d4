package dev.kubeone.steps.bundle;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a host has of any bundle.
 *
 * @param packages the paths of its package files, each "DIGEST/NAME"
 * @param indexed whether the package manager uses exactly these
 * @param images the digest of each image that was pushed, by name; "" if it is no longer pinned
 * @param runtime whether containerd responded; otherwise the images are unknown
 * @param received by hexadecimal digest, the bytes of an unfinished transfer
 * @param complete the hexadecimal digests of the requested blobs that need no transfer
 * @param lacks the requested packages of the distribution that are not installed
 * @param unavailable those of them that the host's own repositories do not offer
 */
public record HostStock(
        Set<String> packages,
        boolean indexed,
        Map<String, String> images,
        boolean runtime,
        Map<String, Long> received,
        Set<String> complete,
        Set<String> lacks,
        Set<String> unavailable) {

    /** Exists on a host that has received anything. */
    public static final String MARKER = "/var/lib/kubeone-bundle/README";

    static final Script SCRIPT =
            Script.file("bundle/read-stock.sh").with("bundle/stock.sh").knowing("bundle");

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /**
     * @param required packages of the distribution
     * @param unsupplied those of them that only the host's repositories could provide
     * @throws OperatorException if the script fails
     */
    static HostStock read(
            HostSession session, Collection<Blob> blobs, Collection<String> required, Collection<String> unsupplied) {
        var environment = Map.of(
                "BLOBS", blobs.stream().map(Blob::hex).collect(Collectors.joining("\n")),
                "REQUIRED", String.join(" ", required),
                "UNSUPPLIED", String.join(" ", unsupplied));
        var result = session.run(new Command("read-bundle-stock", SCRIPT.text(), environment, LIMIT));
        if (!result.succeeded()) {
            throw new OperatorException(ScriptReport.failure(
                    "check the host's packages and images", session.address().name(), result));
        }
        return parse(result.stdout());
    }

    static HostStock parse(String output) {
        var lines = output.lines()
                .map(line -> List.of((line + "  ").split(" ", -1)))
                .toList();
        var received = new TreeMap<String, Long>();
        values(lines, "received").forEach((hex, bytes) -> received.put(hex, Long.valueOf(bytes)));
        return new HostStock(
                values(lines, "package").keySet(),
                !values(lines, "indexed").isEmpty(),
                values(lines, "image"),
                !values(lines, "runtime").isEmpty(),
                received,
                values(lines, "complete").keySet(),
                values(lines, "lacks").keySet(),
                values(lines, "unavailable").keySet());
    }

    private static Map<String, String> values(List<List<String>> lines, String key) {
        var values = new TreeMap<String, String>();
        lines.stream()
                .filter(words -> words.get(0).equals(key))
                .forEach(words -> values.put(words.get(1), words.get(2)));
        return values;
    }

    static String pathOf(BundleContents.Item item) {
        return item.blob().hex() + "/" + item.name().replaceAll("[^\\w.+~-]", ".");
    }

    boolean has(BundleContents.Item item) {
        return packages.contains(pathOf(item));
    }

    boolean has(BundleContents.Image image) {
        return image.root().digest().equals(images.get(image.name()));
    }
}
