package dev.kubeone.client.command;

import dev.kubeone.client.run.HostKeyRequests;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.workflows.contract.Names;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The flag of every command that contacts the hosts of a manifest. */
final class HostKeysOption extends CommandPart {

    @Option(
            names = "--accept-new-host-keys",
            scope = ScopeType.INHERIT,
            description = "Trust the SSH keys of unknown hosts without prompting. A changed key is still refused.")
    private boolean accepted;

    /**
     * Lets the user accept the keys of unknown hosts, and has the worker record them. Call this before the hosts are contacted.
     * Does nothing if keys can be neither accepted nor confirmed. The command then reports unknown keys itself.
     *
     * @throws OperatorException if the user or the worker refuses a key
     */
    void confirm(KubeOneCluster manifest, Server server) {
        var hosts = manifest.hosts().stream()
                .filter(host -> !host.local() && !pinned(host))
                .toList();
        var simulated = Names.sameHosts(server.taskQueue(), Names.SIMULATED_TASK_QUEUE);
        if (hosts.isEmpty() || simulated || !(accepted || console().inputIsTerminal())) {
            return;
        }
        if (!accepted && server.at(manifest.site()).siteIsOffline()) {
            // The run waits for the site, and then reports unknown keys itself.
            return;
        }
        // The hosts behind a bastion can be reached only after its key is recorded.
        var answer = send(server.at(manifest.site()), manifest.name(), new HostKeysRequest(hosts, List.of()));
        while (!answer.keys().isEmpty()) {
            accept(answer);
            answer = send(server.at(manifest.site()), manifest.name(), new HostKeysRequest(hosts, answer.keys()));
        }
    }

    private static boolean pinned(HostConfig host) {
        return !host.sshHostPublicKey().isBlank()
                && (host.bastion().isEmpty() || !host.bastionHostPublicKey().isBlank());
    }

    private HostKeysAnswer send(Server server, String cluster, HostKeysRequest request) {
        var wanted = accepted || !request.confirmed().isEmpty();
        var answer = new HostKeyRequests(server).send(cluster, request, wanted);
        if (answer.isEmpty() && wanted) {
            warn("the worker is too old to accept new host keys; upgrade it, or in local mode"
                    + " run: kubeone-client local stop");
        }
        // Without the flag, the command treats a host with an unknown key like any host that it cannot use.
        return answer.filter(keys -> accepted || !keys.forbidden()).orElse(HostKeysAnswer.NONE);
    }

    private void accept(HostKeysAnswer answer) {
        if (answer.forbidden()) {
            throw new OperatorException(HostKeysAnswer.refusal(answer.keys()));
        }
        notice(accepted ? "Accepting new host keys:" : "The worker does not know these host keys:");
        answer.keys()
                .forEach(key -> notice(
                        "  " + key.name() + " (" + key.host() + " port " + key.port() + ")  " + key.fingerprint()));
        if (!accepted && !confirmedByUser()) {
            throw FailureKind.HOST_KEY_MISMATCH.error(
                    "accept new host keys",
                    "",
                    "the keys were not confirmed; nothing was changed",
                    "verify the fingerprints and run the command again, or pin the keys with sshHostPublicKey");
        }
    }

    private boolean confirmedByUser() {
        notice("Compare them with the output of this command on each host's console:");
        notice("  for key in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf $key; done");
        return Question.confirmed(console(), "Trust these keys? Enter \"yes\" to continue: ", "yes");
    }
}
