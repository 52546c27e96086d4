package dev.kubeone.client.dialogue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.access.ClientIdentity;
import dev.kubeone.client.access.GeneratedKubeconfig;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.model.manifest.KubeOneCluster;

/** Writes a kubeconfig to standard output, or to a file that only its owner can read. */
public final class KubeconfigDialogue {
    private final ConsoleContext around;
    private final String file;

    /** @param file the destination, or "" for standard output */
    public KubeconfigDialogue(ConsoleContext around, String file) {
        this.around = around;
        this.file = file;
    }

    /** Writes the cluster's admin kubeconfig. */
    public int admin(KubeOneCluster manifest, Server server) {
        write(new Kubeconfigs(server).fetch(manifest), "get nodes");
        return 0;
    }

    /** Writes a kubeconfig with a new client certificate. */
    public int generate(KubeOneCluster manifest, ClientIdentity identity, Server server) {
        var kubeconfig = GeneratedKubeconfig.issue(server, manifest, identity);
        if (kubeconfig.limitedByCa()) {
            around.err().println("warning: the lifetime was shortened because the cluster's CA expires first");
        }
        around.err()
                .println("Issued a certificate for " + identity.user() + " in " + String.join(", ", identity.groups())
                        + ", valid until " + UtcTime.text(kubeconfig.expiresAtMs()));
        write(kubeconfig.text().getBytes(UTF_8), "auth whoami");
        return 0;
    }

    private void write(byte[] kubeconfig, String example) {
        if (file.isEmpty() || file.equals("-")) {
            around.out().writeBytes(kubeconfig);
            around.out().flush();
        } else {
            PrivateFile.write(
                    around.directory().resolve(file), kubeconfig, "the kubeconfig", "specify a writable path with -o");
            around.err().println("Wrote " + file + ". Try: kubectl --kubeconfig " + file + " " + example);
        }
    }
}
