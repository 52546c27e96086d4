package dev.kubeone.client.command;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.client.output.DataWriter;
import dev.kubeone.client.output.OutputFormat;
import java.util.Locale;
import picocli.CommandLine.Command;

@Command(
        name = "version",
        description = "Print the versions of the client and machine-controller as JSON.",
        footer = {"", "Example:", "  kubeone version"})
final class KubeOneVersionCommand extends Subcommand {
    record Versions(
            Info kubeone,
            @JsonProperty("machine_controller") Info machineController) {}

    /** The version document of Kubernetes. Fields that describe a Go build are empty. */
    record Info(
            String major,
            String minor,
            String gitVersion,
            String gitCommit,
            String gitTreeState,
            String buildDate,
            String goVersion,
            String compiler,
            String platform) {
        static Info of(String version, String platform) {
            var numbers = version.replaceFirst("^v", "").split("\\.", -1);
            return new Info(numbers[0], numbers.length > 1 ? numbers[1] : "", version, "", "", "", "", "", platform);
        }
    }

    @Override
    public Integer call() {
        var versions =
                new Versions(Info.of(ProductVersion.text(), platform()), Info.of(machineController(), "linux/amd64"));
        // Scripts match Go's layout, which has no space before the colon.
        console().out().println(DataWriter.write(versions, OutputFormat.json).replace("\" : ", "\": "));
        return 0;
    }

    private static String platform() {
        var system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).replace("mac os x", "darwin");
        return system + "/"
                + System.getProperty("os.arch", "").replace("aarch64", "arm64").replace("x86_64", "amd64");
    }

    private static String machineController() {
        var image = ComponentCatalog.bundled()
                .find("machine-controller")
                .orElseThrow()
                .images(KubernetesReleases.bundled().defaultVersion(), "")
                .values()
                .iterator()
                .next();
        return image.substring(image.lastIndexOf(':') + 1);
    }
}
