package dev.kubeone.steps.runtime;

import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** containerd configuration that kubeone did not write. */
public final class RuntimeCheck extends HostCheck<RuntimeCheck.Facts> {
    public static final RuntimeCheck RUNTIME = new RuntimeCheck();

    /**
     * @param customConfig the path of config.toml, if it is user-managed
     * @param customSettings its runtimes and data directory, which pods would miss if it were replaced
     * @param registryFiles user-managed hosts.toml files, on a host that is not a node
     * @param sharedWith another user of containerd: Docker
     */
    public record Facts(
            Optional<String> customConfig,
            List<String> customSettings,
            List<String> registryFiles,
            Optional<String> sharedWith) {}

    private RuntimeCheck() {
        super("runtime", "containerd", Facts.class, 45);
        guard(Scope.CONFIGURE, new RuntimeGuards.ContainerdSettings());
        guard(Scope.INSTALL, new RuntimeGuards.OtherContainerRuntimes());
    }

    @Override
    public Stream<String> takeover(KubeOneCluster manifest, HostView host) {
        var facts = of(host);
        var lines = Stream.<String>builder();
        facts.customConfig()
                .ifPresent(path -> lines.add(
                        path + " is user-managed and is replaced until a reset; move the settings that nodes need to "
                                + ContainerdConfig.DIRECTORY + " or containerRuntime.containerd"));
        facts.registryFiles()
                .forEach(path -> lines.add(path
                        + (host.facts().files().containsKey(path)
                                ? " is user-managed and is replaced by the manifest's settings for that registry until a reset"
                                : " is user-managed and remains in effect")));
        if (PACKAGES.of(host).conflicts().isEmpty()) {
            facts.sharedWith()
                    .ifPresent(
                            name -> lines.add(
                                    name
                                            + " remains installed and shares containerd with the node; containerd will be reconfigured and restarted"));
        }
        return lines.build();
    }
}
