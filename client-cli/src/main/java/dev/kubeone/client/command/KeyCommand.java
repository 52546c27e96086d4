package dev.kubeone.client.command;

import dev.kubeone.client.console.UserDirectory;
import dev.kubeone.client.server.PersonalKey;
import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "key",
        description = {
            "Print your public signing key in allowed_signers format.",
            "Uses the key file in KUBEONE_SIGNING_KEY if set, or a personal key generated on first use. "
                    + "To restrict a key to specific roles, add an option before the key type in the worker's "
                    + "allowed_signers file:",
            "  alice@example.org namespaces=\"kubeone:view,kubeone:operate\" ssh-ed25519 AAAA..."
        },
        footer = {"", "Example:", "  kubeone-client key >> allowed_signers"})
final class KeyCommand extends Subcommand {
    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var key = PersonalKey.of(console(), UserDirectory.state(console()));
        var facts = new LinkedHashMap<String, String>();
        facts.put("principal", key.who());
        facts.put("publicKey", key.publicLine());
        facts.put("fingerprint", key.fingerprint());
        return output.answer(facts, List.of(key.who() + " " + key.publicLine()));
    }
}
