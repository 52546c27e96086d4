package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.manifest.CustomFile;
import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.secret.SecretHeuristics;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** Rules for the hooks around a drain. */
final class HookRules {
    static final List<Rule> ALL = List.of(new Rule(
            "HooksWellDefined",
            "A hook needs a name that is unique in its list, and either a `script` without secrets or `fromCronJob`.",
            Stream.of(Hooks.Point.values()).map(point -> "hooks." + point).toList(),
            HookRules::wellDefined));

    private HookRules() {}

    private static void wellDefined(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (var point : Hooks.Point.values()) {
            var hooks = cluster.hooks().at(point);
            var names = new HashSet<String>();
            for (var n = 0; n < hooks.size(); n++) {
                var path = "hooks." + point + "[" + n + "]";
                if (diagnostics.unreadWithin(path)) {
                    continue;
                }
                if (!names.add(hooks.get(n).name())) {
                    diagnostics.problem(path + ".name", "is already in use", "Choose another name");
                }
                action(hooks.get(n), path, diagnostics);
            }
        }
    }

    private static void action(Hooks.Hook hook, String path, Diagnostics diagnostics) {
        if (hook.script().isBlank() == hook.fromCronJob().isEmpty()) {
            diagnostics.problem(path, "requires exactly one of script and fromCronJob", "");
        } else if (hook.script().indexOf(0) >= 0 || SecretHeuristics.inText(hook.script())) {
            diagnostics.problem(
                    path + ".script",
                    "contains a private key, a password in a URL, or binary data",
                    "Write the secret to the hosts with files[].secret, and read that file in the script");
        } else if (hook.script().getBytes(StandardCharsets.UTF_8).length > CustomFile.LARGEST) {
            diagnostics.problem(path + ".script", "is larger than " + CustomFile.LARGEST + " bytes", "");
        }
    }
}
