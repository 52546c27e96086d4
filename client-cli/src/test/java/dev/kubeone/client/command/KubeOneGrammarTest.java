package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.Invocation;
import dev.kubeone.client.console.ConsoleContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Checks that the {@code kubeone} launcher parses every command and flag of KubeOne 1.14. */
final class KubeOneGrammarTest {
    private static final String GLOBAL = "-m a.yaml -t - -c c.yaml -v -d -l json";
    private static final String LONG_GLOBAL =
            "--manifest a.yaml --tfjson . --credentials c.yaml --verbose --debug --log-format text";

    /** Each line is a command, a colon, and its flags. {@link KubeOneOfflineTest} has those of config print. */
    private static final String COMMANDS = """
            addons list: -o table --output json
            apply: -y --auto-approve -b a --backup a --no-init --force-install --force-upgrade --prune-images
            apply: --upgrade-machine-deployments --create-machine-deployments=false --rotate-encryption-key
            certificates renew:
            completion: bash
            config dump:
            config images list: --filter optional -k 1.34.4 --kubernetes-version 1.34.4 -a --all
            config machinedeployments:
            config migrate:
            config print: -f --full -n a --cluster-name a -k 1.34.4 --kubernetes-version 1.34.4 -p aws --provider aws
            document: rest -o a --output-dir a
            etcd defragment: cp-1
            etcd disarm: cp-1 --all
            etcd members: -o json --output table
            etcd snapshot: a.db
            init: -i --interactive --provider aws --cluster-name a --kubernetes-version 1.34.4 --terraform=false --path a
            install: a.yaml -b a --no-init --force --create-machine-deployments
            kubeconfig:
            kubeconfig generate: --cn a --on b --on c -s --super-admin --ttl 1h30m
            local: -y --auto-approve -b a --backup a --no-init --force-install --force-upgrade
            local: --kubernetes-version 1.34.4 --api-endpoint 192.0.2.1
            migrate to-ccm-csi: -y --auto-approve --complete
            migrate to-containerd:
            mirror-images: registry.example.com --filter control-plane -k v1.34 --kubernetes-versions v1.34,v1.35
            mirror-images: registry.example.com --insecure --dry-run -p 10 --parallel-image-copy-limit 10
            proxy: --listen 127.0.0.1:8888
            reset: -y --auto-approve --destroy-workers=false --remove-volumes --remove-lb-services --remove-binaries
            status:
            ui: --port 8080
            upgrade: a.yaml -f --force --upgrade-machine-deployments --prune-images
            version:
            """;

    private final CommandLine program = Program.line(Dialect.KUBEONE, ConsoleContext.ofProcess(), (flags, purpose) -> {
        throw new AssertionError("parsing must not contact a server");
    });

    @Test
    void everyCommandTakesItsFlagsAndTheGlobalOnes() {
        assertThat(COMMANDS.lines()).allSatisfy(line -> {
            var command = line.substring(0, line.indexOf(':'));
            var words = line.replaceFirst(":", "");
            for (var whole : List.of(words, GLOBAL + " " + words, words + " " + LONG_GLOBAL)) {
                assertThat(parse(whole).commandSpec().qualifiedName()).isEqualTo("kubeone " + command);
            }
        });
    }

    @Test
    void statusShowsTheHealthOfTheDefaultManifestUnlessAClusterIsNamed() {
        assertThat(parse("status").matchedOptionValue("-m", "")).isEqualTo("kubeone.yaml");
        assertThat(parse("-m other.yaml status").matchedOptionValue("-m", "")).isEqualTo("other.yaml");
        assertThat(parse("status prod").hasMatchedOption("-m")).isFalse();
    }

    @Test
    void newHostKeysAreAcceptedUnlessTheUserDeclines() {
        for (var command : List.of("apply", "reset", "kubeconfig", "proxy", "plan")) {
            assertThat(parse(command).matchedOptionValue("--accept-new-host-keys", false))
                    .isTrue();
            assertThat(parse(command + " --accept-new-host-keys=false")
                            .matchedOptionValue("--accept-new-host-keys", true))
                    .isFalse();
        }
    }

    @Test
    void everyExampleInTheHelpParses() {
        var examples = new ArrayList<List<String>>();
        collect(program, examples);

        assertThat(examples).hasSizeGreaterThan(60).allSatisfy(example -> parse(example.toArray(String[]::new)));
    }

    private static void collect(CommandLine command, List<List<String>> examples) {
        Arrays.stream(command.getCommandSpec().usageMessage().footer())
                .map(line -> line.replaceAll("(?<=[ (])kubeone(?= )", RootCommand.NAME))
                .forEach(line -> examples.addAll(ShellLines.invocations(line)));
        command.getSubcommands().values().forEach(subcommand -> collect(subcommand, examples));
    }

    private ParseResult parse(String line) {
        return parse(line.split(" ", -1));
    }

    /** Returns the result of the innermost command. */
    private ParseResult parse(String[] words) {
        var result = program.parseArgs(Invocation.arranged(Dialect.KUBEONE, program.getCommandSpec(), words));
        while (result.hasSubcommand()) {
            result = result.subcommand();
        }
        return result;
    }
}
