package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.follow.ClusterFiles;
import dev.kubeone.client.follow.InteractiveRun;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for commands that apply a manifest and accept the flags of KubeOne's {@code apply}. */
abstract class ConvergeCommand extends StartRunCommand {
    @Mixin
    private ScopeOptions scope;

    @Mixin
    private ClusterFilesOption files;

    @Mixin
    private AcceptLossOption losses;

    ConvergeCommand(RunKind kind) {
        super(kind);
    }

    @Override
    RunOptions options() {
        return losses.addTo(RunOptions.of(scope.scope()));
    }

    @Override
    void check() {
        scope.check();
    }

    @Override
    int carryOut(InteractiveRun run, Screen screen, ManifestFile sealed, Server server) {
        if (kind().removesCluster()) {
            return run.run(sealed, server);
        }
        var wanted = files.files(sealed.manifest().name());
        if (scope.preparesOnly()) {
            run.expectNoCluster();
        }
        if (detaches() || scope.preparesOnly()) {
            wanted.reportSkipped(screen, detaches() ? "--detach" : "--no-init");
            return run.run(sealed, server);
        }
        wanted.checkWritable();
        var code = run.run(sealed, server);
        wanted.writeAfter(code, screen, sealed.manifest(), server);
        return code;
    }

    /** Selects the files that are written after a run. */
    static final class ClusterFilesOption extends CommandPart {
        @Option(
                names = {"-b", "--backup"},
                paramLabel = "FILE",
                description = "Write the cluster's CAs and their keys to this unencrypted archive with mode 0600.")
        private String backup = "";

        ClusterFiles files(String cluster) {
            var directory = console().directory();
            return new ClusterFiles(
                    Optional.of(directory.resolve(cluster + "-kubeconfig"))
                            .filter(any -> root().dialect() != Dialect.CLIENT),
                    Optional.of(backup).filter(file -> !file.isEmpty()).map(directory::resolve));
        }
    }
}
