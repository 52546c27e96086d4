package dev.kubeone.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An IAM policy that only allows. It is matched by action: the emulator's calls have no resource or tag to evaluate. */
record AwsPolicy(JsonNode document) {

    /** The policy of the example module's control planes. */
    static AwsPolicy ofControlPlanes() throws IOException {
        return of(Checkout.read("docs/examples/terraform/aws/control-plane-policy.json.tftpl"));
    }

    static AwsPolicy of(String json) throws IOException {
        return new AwsPolicy(new ObjectMapper().readTree(json));
    }

    /** @param calls such as {@code ec2:DescribeInstances} */
    List<String> denied(List<String> calls) {
        var allowed = statements()
                .flatMap(AwsPolicy::actions)
                .map(action -> Pattern.compile(action.replace("*", ".*").replace('?', '.'), Pattern.CASE_INSENSITIVE))
                .toList();
        return calls.stream()
                .filter(call -> allowed.stream()
                        .noneMatch(action -> action.matcher(call).matches()))
                .toList();
    }

    /** Returns the actions that are allowed on every resource of the account. */
    List<String> unlimited() {
        return statements()
                .filter(statement -> !statement.has("Condition")
                        && statement.required("Resource").asText().equals("*"))
                .flatMap(AwsPolicy::actions)
                .toList();
    }

    private Stream<JsonNode> statements() {
        return document.required("Statement")
                .valueStream()
                .filter(statement -> statement.required("Effect").asText().equals("Allow"));
    }

    private static Stream<String> actions(JsonNode statement) {
        var action = statement.required("Action");
        return action.isArray() ? action.valueStream().map(JsonNode::asText) : Stream.of(action.asText());
    }
}
