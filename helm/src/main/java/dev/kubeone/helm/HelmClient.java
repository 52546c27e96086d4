package dev.kubeone.helm;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.HelmCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/** Runs Helm operations against one cluster. */
public final class HelmClient {
    private static final String DATA = "data:";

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
    public void install(HelmRelease release) {
        var chart = release.chart();
        prepared(release, (reference, repositories, values) -> {
            var command = Helm.install(reference)
                    .withRepositoryConfig(repositories)
                    .createNamespace()
                    .withName(release.name())
                    .withNamespace(release.namespace())
                    .withVersion(chart.version())
                    .withTimeout((int) release.timeout().toSeconds())
                    .withKubeConfigContents(kubeconfig);
            values.forEach(command::withValuesFile);
            when(release.waits(), command::waitReady);
            when(chart.insecure(), command::insecureSkipTlsVerify);
            when(chart.insecure(), command::plainHttp);
            call(command);
        });
    }

    /** Upgrades an existing release, discarding its previous values. */
    public void upgrade(HelmRelease release) {
        var chart = release.chart();
        prepared(release, (reference, repositories, values) -> {
            var command = Helm.upgrade(reference)
                    .withRepositoryConfig(repositories)
                    .resetValues()
                    .withName(release.name())
                    .withNamespace(release.namespace())
                    .withVersion(chart.version())
                    .withTimeout((int) release.timeout().toSeconds())
                    .withKubeConfigContents(kubeconfig);
            values.forEach(command::withValuesFile);
            when(release.waits(), command::waitReady);
            when(chart.insecure(), command::insecureSkipTlsVerify);
            when(chart.insecure(), command::plainHttp);
            call(command);
        });
    }

    private interface Deployment {
        void run(String reference, Path repositories, List<Path> values);
    }

    private static void prepared(HelmRelease release, Deployment deployment) {
        try (var folder = new TemporaryDirectory("kubeone-helm")) {
            var repositories = folder.write("repositories.yaml", "apiVersion: v1\nrepositories: []\n");
            var files = new ArrayList<Path>();
            for (var text : release.values()) {
                files.add(folder.write("values-" + files.size() + ".yaml", text));
            }
            var chart = release.chart();
            var reference = chart.name().startsWith(DATA)
                    ? folder.write("chart.tgz", packed(chart.name())).toString()
                    : reference(chart, repositories);
            deployment.run(reference, repositories, files);
        } catch (IOException e) {
            throw new UncheckedIOException("could not prepare the Helm release", e);
        }
    }

    private static byte[] packed(String address) {
        return Base64.getDecoder().decode(address.substring(address.indexOf(',') + 1));
    }

    private static void when(boolean wanted, Runnable option) {
        if (wanted) {
            option.run();
        }
    }

    /** Logs in if necessary and returns the chart reference to pass to Helm. */
    private static String reference(HelmChart chart, Path repositories) {
        if (chart.repository().isEmpty()) {
            if (chart.name().startsWith("oci://") && !chart.username().isEmpty()) {
                signIn(chart);
            }
            return chart.name();
        }
        // Helm caches repository indexes under this name, for all clusters of a worker.
        var name = "kubeone-"
                + UUID.nameUUIDFromBytes((chart.repository() + chart.username()).getBytes(StandardCharsets.UTF_8));
        var add = Helm.repo()
                .add()
                .withRepositoryConfig(repositories)
                .withName(name)
                .withUrl(URI.create(chart.repository()));
        if (!chart.username().isEmpty()) {
            add.withUsername(chart.username()).withPassword(chart.password());
        }
        if (chart.insecure()) {
            add.insecureSkipTlsVerify();
        }
        call(add);
        return name + "/" + chart.name();
    }

    private static void signIn(HelmChart chart) {
        var login = Helm.registry()
                .login()
                .withHost(URI.create(chart.name()).getAuthority())
                .withUsername(chart.username())
                .withPassword(chart.password());
        if (chart.insecure()) {
            login.insecureSkipTlsVerify().plainHttp();
        }
        call(login);
    }

    /**
     * Uninstalls a release and deletes its history. Succeeds if the release does not exist.
     *
     * @throws HelmFailedException if the release could not be uninstalled
     */
    public void uninstall(String namespace, String name) {
        call(Helm.uninstall(name).withNamespace(namespace).ignoreNotFound().withKubeConfigContents(kubeconfig));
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
