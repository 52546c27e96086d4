package dev.kubeone.client.command;

import dev.kubeone.client.scaffold.ExampleManifest;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The flags of {@code config print} that each set one field of the manifest. */
final class ExampleFields implements IModelTransformer {
    private static final List<Flag> FLAGS = List.of(
            new Flag("--api-endpoint-host", String.class, "apiEndpoint.host"),
            new Flag("--api-endpoint-port", Integer.class, "apiEndpoint.port"),
            new Flag("--api-endpoint-alternative-names", String[].class, "apiEndpoint.alternativeNames"),
            new Flag("--pod-subnet", String.class, "clusterNetwork.podSubnet"),
            new Flag("--service-subnet", String.class, "clusterNetwork.serviceSubnet"),
            new Flag("--service-dns", String.class, "clusterNetwork.serviceDomainName"),
            new Flag("--node-port-range", String.class, "clusterNetwork.nodePortRange"),
            new Flag("--proxy-http", String.class, "proxy.http"),
            new Flag("--proxy-https", String.class, "proxy.https"),
            new Flag("--proxy-no-proxy", String.class, "proxy.noProxy"),
            feature("--enable-always-pull-images", "alwaysPullImages"),
            feature("--enable-event-rate-limit", "eventRateLimit"),
            feature("--enable-pod-node-selector", "podNodeSelector"),
            feature("--enable-static-audit-log", "staticAuditLog"),
            feature("--enable-dynamic-audit-log", "dynamicAuditLog"),
            feature("--enable-metrics-server", "metricsServer"),
            feature("--enable-openid-connect", "openidConnect"),
            feature("--enable-encryption-providers", "encryptionProviders"),
            new Flag("--deploy-machine-controller", boolean.class, "machineController.deploy"),
            new Flag("--container-log-max-size", String.class, "loggingConfig.containerLogMaxSize"),
            new Flag("--container-log-max-files", Integer.class, "loggingConfig.containerLogMaxFiles"));

    /** The settings that a feature requires. They are printed empty, for the user to fill in. */
    private static final Map<String, List<String>> REQUIRED = Map.of(
            "--enable-event-rate-limit", List.of("configFilePath"),
            "--enable-pod-node-selector", List.of("configFilePath"),
            "--enable-static-audit-log", List.of("policyFilePath"),
            "--enable-openid-connect", List.of("issuerUrl", "clientId"));

    private record Flag(String name, Class<?> type, String field) {}

    private static Flag feature(String name, String feature) {
        return new Flag(name, boolean.class, "features." + feature + ".enable");
    }

    /** Adds the flags to the command. */
    @Override
    public CommandSpec transform(CommandSpec command) {
        FLAGS.stream()
                .filter(flag -> command.findOption(flag.name()) == null)
                .forEach(flag -> command.addOption(OptionSpec.builder(flag.name())
                        .type(flag.type())
                        .paramLabel("VALUE")
                        .splitRegex(flag.type().isArray() ? "," : "")
                        .description("Set " + flag.field() + ".")
                        .build()));
        return command;
    }

    /** Sets the fields whose flags were given. */
    static void apply(CommandSpec command, ExampleManifest manifest) {
        var given = command.commandLine().getParseResult();
        for (var flag : FLAGS) {
            if (given.hasMatchedOption(flag.name())) {
                Object value = given.matchedOption(flag.name()).getValue();
                manifest.set(flag.field(), value);
                if (Boolean.TRUE.equals(value)) {
                    REQUIRED.getOrDefault(flag.name(), List.of())
                            .forEach(name -> manifest.set(flag.field().replace(".enable", ".config." + name), ""));
                }
            }
        }
    }
}
