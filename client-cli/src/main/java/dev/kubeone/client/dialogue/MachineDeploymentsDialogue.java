package dev.kubeone.client.dialogue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.client.manifest.ManifestFile;
import dev.kubeone.client.output.DataWriter;
import dev.kubeone.client.output.OutputFormat;
import dev.kubeone.manifests.machines.MachineDeployments;
import java.util.List;
import java.util.stream.Collectors;

/** Prints the objects from which machine-controller creates machines. */
public final class MachineDeploymentsDialogue {
    private final Screen screen;

    public MachineDeploymentsDialogue(Screen screen) {
        this.screen = screen;
    }

    public int run(ManifestFile file) {
        var around = screen.around();
        file.warnings().forEach(warning -> around.err().println("warning: " + warning));
        List<JsonNode> objects = MachineDeployments.of(file.manifest());
        if (objects.isEmpty()) {
            around.err().println("The manifest has no dynamicWorkers, so there is nothing to print.");
        } else {
            around.err().println("These objects are applied automatically by kubeone-client apply.");
        }
        MachineDeployments.withheld(file.manifest())
                .forEach(path -> around.err()
                        .println("warning: " + path
                                + " is a secret or a secret reference; replace it with the actual value"));
        if (screen.format() == OutputFormat.json) {
            around.out().println(DataWriter.write(objects, OutputFormat.json));
        } else {
            around.out()
                    .print(objects.stream()
                            .map(object -> DataWriter.write(object, OutputFormat.yaml) + "\n")
                            .collect(Collectors.joining("---\n")));
        }
        around.out().flush();
        return 0;
    }
}
