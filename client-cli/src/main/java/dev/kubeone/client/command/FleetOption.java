package dev.kubeone.client.command;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.fields.FleetFields;
import dev.kubeone.manifests.loading.BoundedFile;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.manifests.loading.ManifestRefusedException;
import dev.kubeone.manifests.reading.FleetReader;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag that selects a fleet file. */
final class FleetOption extends CommandPart {
    private static final int LARGEST = InputLimit.FLEET.most();

    @Option(
            names = {"-f", "--file"},
            defaultValue = "fleet.yaml",
            paramLabel = "FILE",
            description = "Path to the fleet file. Default: ${DEFAULT-VALUE}.")
    private String file;

    /** A valid fleet file with its valid manifests. */
    record Loaded(
            FleetFields.Fleet fleet,
            Map<FleetFields.Member, ManifestFile> manifests,
            Function<FleetFields.Member, ManifestOption> flags) {
        List<KubeOneCluster> clusters() {
            return manifests.values().stream().map(ManifestFile::manifest).toList();
        }

        /** Seals the cluster's secrets for the workers of its site. */
        FleetRequest.Cluster sealed(FleetFields.Member member, Server server) {
            var file = flags.apply(member).sealed(Objects.requireNonNull(manifests.get(member)), server);
            return new FleetRequest.Cluster(file.manifest(), file.files());
        }
    }

    /** @throws ManifestRefusedException with the problems of the fleet file and of all its manifests */
    Loaded load() {
        var manifests = new LinkedHashMap<FleetFields.Member, ManifestFile>();
        var refusals = new ArrayList<ManifestRefusedException>();
        var reader = new FleetReader(file);
        var fleet = reader.read(text(), member -> {
            try {
                var loaded = located(member).load();
                loaded.warnings().forEach(this::warn);
                manifests.put(member, loaded);
                return Optional.of(loaded.manifest());
            } catch (ManifestRefusedException invalid) {
                refusals.add(invalid);
                return Optional.empty();
            }
        });
        if (!reader.problems().isEmpty()) {
            refusals.add(0, new ManifestRefusedException(file, reader.problems(), List.of()));
        }
        if (!refusals.isEmpty()) {
            throw new ManifestRefusedException(refusals);
        }
        return new Loaded(fleet, manifests, this::located);
    }

    private ManifestOption located(FleetFields.Member member) {
        return ManifestOption.of(
                new FleetFields.Member(
                        beside(member.manifest()),
                        beside(member.terraform()),
                        beside(member.credentials()),
                        beside(member.workerKey())),
                root());
    }

    private String beside(String path) {
        try {
            return path.isEmpty() ? "" : Path.of(file).resolveSibling(path).toString();
        } catch (InvalidPathException invalid) {
            throw unreadable("use the path", "", invalid.getReason(), invalid);
        }
    }

    private String text() {
        var what = "read the fleet file";
        try {
            var bytes = BoundedFile.read(console().directory().resolve(file), LARGEST)
                    .orElseThrow(() -> unreadable(what, file, "the file is larger than 1 MB", null));
            return FileText.of(bytes);
        } catch (FileRefusedException e) {
            throw unreadable(what, file, "the file " + e.getMessage(), e);
        } catch (IOException e) {
            throw unreadable(what, file, FileFault.why(e), e);
        }
    }

    private static OperatorException unreadable(String what, String where, String why, @Nullable Exception cause) {
        return FailureKind.MANIFEST.error(what, where, why, "specify a fleet file in UTF-8 with -f FILE", cause);
    }
}
