package dev.kubeone.lab;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The lab's AWS account, and OpenTofu with all its endpoints pointing there. See lab/cloud/aws.py. */
final class EmulatedAws implements AutoCloseable {
    static final String REGION = "us-east-1";
    static final String SECRET_KEY = "mark3r-of-an-aws-key";
    static final Map<String, String> CREDENTIALS =
            Map.of("AWS_ACCESS_KEY_ID", "AKIALAB", "AWS_SECRET_ACCESS_KEY", SECRET_KEY);

    private final LabHosts hosts;
    private final String openTofu;
    private final URI api;

    EmulatedAws(LabHosts hosts) {
        this.hosts = hosts;
        openTofu = lastWord(Program.run(
                        Map.of(), Checkout.ROOT.resolve("lab/lib/opentofu.sh").toString())
                .mustSucceed()
                .output());
        hosts.lab("cloud", "down");
        api = URI.create(lastWord(hosts.lab("cloud", "up", "aws")));
    }

    private static String lastWord(String text) {
        return text.strip().replaceFirst("(?s).*\\s", "");
    }

    /** Only lab hosts can resolve the name of the API's load balancer. */
    String balancerAddress() {
        return api.getHost().replaceFirst("\\d+$", "200");
    }

    /** Runs a command that must succeed, and returns its output. */
    String tofu(Path module, String... arguments) {
        var environment = new HashMap<>(CREDENTIALS);
        environment.put("AWS_ENDPOINT_URL", api.toString());
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
        environment.put("TF_CLI_ARGS", "-no-color");
        environment.put("TF_INPUT", "0");
        environment.put("TF_CLI_ARGS_init", "-plugin-dir=" + openTofu + "/plugins");
        environment.put("HOME", module.toString());
        environment.put("PATH", "/usr/bin:/bin");
        // The caller's AWS settings could select another endpoint.
        var command = new ArrayList<>(List.of("env", "-i"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(openTofu + "/bin/tofu", "-chdir=" + module));
        command.addAll(List.of(arguments));
        return Program.run(Map.of(), command.toArray(String[]::new))
                .mustSucceed()
                .output();
    }

    JsonNode inventory() {
        return Program.run(Map.of(), "curl", "-fsS", "--noproxy", "*", api + "/lab")
                .json();
    }

    /** Returns the IDs of the running instances whose name contains the text. */
    List<String> instances(String name) {
        return inventory()
                .required("instances")
                .propertyStream()
                .filter(each -> each.getValue().path("host").asText().contains(name))
                .map(Map.Entry::getKey)
                .toList();
    }

    void publishImage() {
        Program.run(Map.of(), "curl", "-fsS", "--noproxy", "*", "-X", "POST", api + "/lab")
                .mustSucceed();
    }

    void terminate(String instance) {
        Program.run(Map.of(), "curl", "-fsS", "--noproxy", "*", "-X", "DELETE", api + "/lab/" + instance)
                .mustSucceed();
    }

    @Override
    public void close() {
        if (!"1".equals(System.getenv("LAB_KEEP"))) {
            hosts.lab("cloud", "down");
        }
    }
}
