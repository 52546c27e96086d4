package dev.kubeone.helm;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.HelmCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs Helm operations against one cluster. */
public final class HelmClient {
    private static final String TEMPORARY = "kubeone-helm";

    private final String kubeconfig;

    /** @param kubeconfig the kubeconfig content, which this class never writes to disk */
    public HelmClient(String kubeconfig) {
        this.kubeconfig = kubeconfig;
    }

    /**
     * Installs a release and creates its namespace.
     *
     * @throws HelmFailedException if the release is not deployed
     */
    public void install(DesiredRelease release) {
        prepared(release, files -> {
            var command = Helm.install(files.chart())
                    .createNamespace()
                    .withName(release.name())
                    .withNamespace(release.namespace())
                    .withTimeout((int) release.timeout().toSeconds())
                    .withKubeConfig(files.kubeconfig())
                    .withKubeConfigContents(kubeconfig);
            files.values().forEach(command::withValuesFile);
            when(release.waits(), command::waitReady);
            if (release.chart() instanceof HelmChart.InRegistry chart) {
                command.withVersion(chart.version());
                when(chart.insecure(), command::insecureSkipTlsVerify);
            }
            call(command);
        });
    }

    /** Upgrades an existing release, discarding its previous values. */
    public void upgrade(DesiredRelease release) {
        prepared(release, files -> {
            var command = Helm.upgrade(files.chart())
                    .resetValues()
                    .withName(release.name())
                    .withNamespace(release.namespace())
                    .withTimeout((int) release.timeout().toSeconds())
                    .withKubeConfig(files.kubeconfig())
                    .withKubeConfigContents(kubeconfig);
            files.values().forEach(command::withValuesFile);
            when(release.waits(), command::waitReady);
            if (release.chart() instanceof HelmChart.InRegistry chart) {
                command.withVersion(chart.version());
                when(chart.insecure(), command::insecureSkipTlsVerify);
            }
            call(command);
        });
    }

    private record Inputs(String chart, Path kubeconfig, List<Path> values) {}

    private static void prepared(DesiredRelease release, Consumer<Inputs> deployment) {
        try (var directory = new TemporaryDirectory(TEMPORARY)) {
            var values = new ArrayList<Path>();
            for (var text : release.values()) {
                values.add(directory.write("values-" + values.size() + ".yaml", text));
            }
            var chart = release.chart() instanceof HelmChart.InRegistry pulled
                    ? pulled.reference()
                    : directory
                            .write("chart.tgz", ((HelmChart.Archive) release.chart()).content())
                            .toString();
            deployment.accept(new Inputs(chart, emptyKubeconfig(directory), values));
        } catch (IOException e) {
            throw new UncheckedIOException("could not prepare the Helm release", e);
        }
    }

    /** The library loads a kubeconfig file before it applies ours, and fails if the user's own is broken. */
    private static Path emptyKubeconfig(TemporaryDirectory directory) throws IOException {
        return directory.write("kubeconfig", "");
    }

    private static void when(boolean wanted, Runnable option) {
        if (wanted) {
            option.run();
        }
    }

    /**
     * Uninstalls a release and deletes its history. Succeeds if the release does not exist.
     *
     * @throws HelmFailedException if the release could not be uninstalled
     */
    public void uninstall(String namespace, String name) {
        try (var directory = new TemporaryDirectory(TEMPORARY)) {
            call(Helm.uninstall(name)
                    .withNamespace(namespace)
                    .ignoreNotFound()
                    .withKubeConfig(emptyKubeconfig(directory))
                    .withKubeConfigContents(kubeconfig));
        } catch (IOException e) {
            throw new UncheckedIOException("could not prepare the Helm release", e);
        }
    }

    private static void call(HelmCommand<?> command) {
        var missing = NativeHelm.whyNot();
        if (missing.isPresent()) {
            throw new HelmFailedException(missing.get());
        }
        try {
            command.call();
        } catch (IllegalStateException e) {
            throw new HelmFailedException(String.valueOf(e.getMessage()).strip());
        } catch (Exception e) {
            throw new IllegalStateException("unexpected exception from the Helm library", e);
        } finally {
            TerminationSignals.giveBack();
        }
    }
}
