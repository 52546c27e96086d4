package dev.kubeone.steps.runtime;

import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;

import dev.kubeone.catalog.os.PackageManager;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.packages.PackagesCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.secrets.RegistryCredentials;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.InputFamily;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Installs and configures containerd, including its registries. */
@Does("install and configure containerd")
public final class InstallContainerd implements HostScript<InstallContainerd.Inputs> {
    /**
     * @param registries the registry names
     * @param registry the configuration of each registry, in the same order
     * @param registryAuth references to their credentials
     * @param unpackaged the files to move aside, if the node runs another containerd or runc
     * @param replacesRuntime present if a node's containerd changes its line or its origin
     */
    public record Inputs(
            String family,
            String containerdVersion,
            String containerdConfig,
            List<String> registries,
            InputFamily registry,
            InputFamily registryAuth,
            Optional<List<String>> unpackaged,
            Optional<Boolean> replacesRuntime)
            implements OfFamily {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var version = ContainerdVersion.wanted(view, host);
        var config = new ContainerdConfig(view.manifest(), version);
        var differences = new ArrayList<>(differences(host, version, config));
        var unpackaged = unpackaged(view, host);
        unpackaged.forEach(path -> differences.add(Difference.because(path + " is moved aside until a reset")));
        if (host.member()) {
            PACKAGES.of(host).conflicts().forEach(name -> differences.add(Difference.unwanted("package " + name)));
        }
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(
                                host.family().name(),
                                version,
                                leftAlone(host) ? "" : config.configToml(),
                                List.copyOf(config.registries().keySet()),
                                InputFamily.numbered(
                                        List.copyOf(config.registries().values())),
                                new InputFamily(RegistryCredentials.references(config.credentials())),
                                Optional.of(unpackaged).filter(paths -> !paths.isEmpty()),
                                Optional.of(true).filter(any -> replacesRuntime(view, host))))
                        .mayInterrupt(host.facts().cluster().kubeletConf())
                        .planned();
    }

    @Override
    public Optional<String> drainReason(ClusterView view, HostView host) {
        return PACKAGES.of(host).conflicts().isEmpty() && unpackaged(view, host).isEmpty()
                ? Optional.empty()
                : Optional.of("its container runtime will be replaced");
    }

    private boolean replacesRuntime(ClusterView view, HostView host) {
        return host.member()
                && (ContainerdVersion.changesLine(view, host)
                        || drainReason(view, host).isPresent());
    }

    private static List<String> unpackaged(ClusterView view, HostView host) {
        return PackagesCheck.replaces(view.manifest()) ? PACKAGES.of(host).unpackagedRuntime() : List.of();
    }

    @Override
    public Script script(String variant) {
        return Script.file("runtime/open-files.sh")
                .then(Script.of(getClass(), variant))
                .with("runtime/version.sh", "scripts/aside.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(
                script(inputs.family()),
                inputs,
                () -> RegistryCredentials.values(inputs.registryAuth().values(), context.secrets()));
    }

    private static List<Difference> differences(HostView host, String version, ContainerdConfig config) {
        var software = host.facts().software();
        if (software.containerd().isEmpty()) {
            return List.of(Difference.because("containerd is not installed"));
        }
        var found = new ArrayList<Difference>();
        if (!ContainerdVersion.satisfies(software.containerd(), version)) {
            found.add(Difference.of("containerd", software.containerd(), version));
        }
        if (!software.activeUnits().contains("containerd")) {
            found.add(Difference.because("containerd is not running"));
        }
        if (!software.enabledUnits().contains("containerd")) {
            found.add(Difference.because("containerd is not enabled at boot"));
        }
        if (mustBeHeld(host) && !software.held().contains("containerd.io")) {
            found.add(Difference.because("containerd.io is not held at its version"));
        }
        if (!leftAlone(host)) {
            ManagedFiles.differing(host, ContainerdConfig.PATH, config.configToml())
                    .ifPresent(found::add);
        }
        config.registries()
                .forEach((registry, content) -> ManagedFiles.differing(host, registryFile(registry), content)
                        .ifPresent(found::add));
        return found;
    }

    /** On a node, a config.toml with user-managed runtimes is not overwritten, because pods use them. */
    private static boolean leftAlone(HostView host) {
        return host.member() && !RuntimeCheck.RUNTIME.of(host).customSettings().isEmpty();
    }

    private static boolean mustBeHeld(HostView host) {
        return host.family().packages().filter(PackageManager::holdsContainerd).isPresent();
    }

    /** Returns the path of a registry's configuration on the host. */
    public static String registryFile(String registry) {
        return "/etc/containerd/certs.d/" + registry + "/hosts.toml";
    }
}
