package dev.kubeone.manifests.bundle;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The client's request to the worker's binary, which has the planner's code, to start a bundle. It is passed on standard input. The
 * binary stores the packages and charts in the directory, together with its {@link Answer}.
 *
 * @param manifest with its inline secrets {@linkplain #wrapped wrapped}
 * @param from the Kubernetes version that the cluster runs before an upgrade, or ""
 */
public record BundleOrder(KubeOneCluster manifest, FileBundle files, String from, String directory) {
    private static final String FAILED = "failed ";
    private static final String SEALED = "sealed:";

    /** @param images the names of the images that the client must add */
    public record Answer(List<String> versions, List<String> images, List<BundleContents.Item> items) {}

    /** Gives a secret the form of a sealed one without encrypting it, because it only passes through a pipe. */
    public static String wrapped(String secret) {
        return SEALED + Base64.getEncoder().encodeToString(("=" + secret).getBytes(StandardCharsets.UTF_8));
    }

    public static String unwrapped(String reference) {
        return new String(Base64.getDecoder().decode(reference.substring(SEALED.length())), StandardCharsets.UTF_8)
                .substring(1);
    }

    public static BundleOrder read(InputStream in) throws IOException {
        return BundleLayout.JSON.readValue(in, BundleOrder.class);
    }

    public void write(OutputStream out) throws IOException {
        BundleLayout.JSON.writeValue(out, this);
    }

    /** Returns the line of output with which the binary reports a failure. */
    public static String line(Failure failure) {
        return FAILED + BundleLayout.JSON.valueToTree(failure);
    }

    public static Optional<Failure> failure(String line) throws IOException {
        return line.startsWith(FAILED)
                ? Optional.of(BundleLayout.JSON.readValue(line.substring(FAILED.length()), Failure.class))
                : Optional.empty();
    }

    public BlobDirectory blobs() {
        return new BlobDirectory(Path.of(directory));
    }

    public void respond(Answer answer) throws IOException {
        BundleLayout.JSON.writeValue(answerFile().toFile(), answer);
    }

    public Answer answer() throws IOException {
        return BundleLayout.JSON.readValue(answerFile().toFile(), Answer.class);
    }

    private Path answerFile() {
        return Path.of(directory, "answer.json");
    }
}
