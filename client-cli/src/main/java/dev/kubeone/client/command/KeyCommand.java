package dev.kubeone.client.command;

import dev.kubeone.client.console.UserDirectory;
import dev.kubeone.client.server.PersonalKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Shows the public key that this user's requests are signed with. */
@Command(
        name = "key",
        description = {
            "Shows the public key that your requests are signed with, as a line for the worker's allowed_signers file.",
            "The key is the file that KUBEONE_SIGNING_KEY names, else one of your own, made at first use."
        },
        footer = {
            "",
            "Limit a key to roles with an option before its type:",
            "  alice@example.org namespaces=\"kubeone:view,kubeone:operate\" ssh-ed25519 AAAA..."
        })
final class KeyCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var key = PersonalKey.of(root.around(), UserDirectory.state(root.around()));
        var facts = new LinkedHashMap<String, String>();
        facts.put("principal", key.who());
        facts.put("publicKey", key.publicLine());
        facts.put("fingerprint", key.fingerprint());
        output.screen(root).answer(facts, List.of(key.who() + " " + key.publicLine()));
        return 0;
    }
}
