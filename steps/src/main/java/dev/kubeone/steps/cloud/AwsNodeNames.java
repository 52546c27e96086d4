package dev.kubeone.steps.cloud;

import static dev.kubeone.steps.kubelet.KubeletCheck.KUBELET;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks that the AWS cloud controller manager can find the instance of each new node by its name. Otherwise the node
 * keeps the "uninitialized" taint and cannot be renamed without a reset. See {@code getInstanceByNodeName} in
 * kubernetes/cloud-provider-aws.
 */
public final class AwsNodeNames extends HostGuard {
    /** The name as the EC2 API reports it, regardless of the domain in the VPC's DHCP options. */
    private static final Pattern PRIVATE_DNS_NAME =
            Pattern.compile("ip(-[0-9]{1,3}){4}[.](ec2|[a-z0-9-]+[.]compute)[.]internal");

    /** The controller ignores the domain of such a name. */
    private static final Pattern INSTANCE_ID = Pattern.compile("i-([0-9a-f]{8}|[0-9a-f]{17})([.].+)?");

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        if (view.manifest().cloudProvider().aws() == null || host.member() || identifiesInstance(host)) {
            return Optional.empty();
        }
        return Problem.of(
                why(host),
                "set the host's hostname in the manifest to the output of: aws ec2 describe-instances --filters"
                        + " Name=private-ip-address,Values=" + host.config().privateAddress()
                        + " --query 'Reservations[].Instances[].PrivateDnsName' --output text");
    }

    private static boolean identifiesInstance(HostView host) {
        return PRIVATE_DNS_NAME.matcher(host.nodeName()).matches()
                || INSTANCE_ID.matcher(host.nodeName()).matches()
                || hasProviderId(host);
    }

    /** The controller does not use the name of a node that registers with a provider ID. */
    private static boolean hasProviderId(HostView host) {
        return KUBELET.of(host).flags().stream()
                .anyMatch(flag -> flag.text().split("=", 2)[0].equals("--provider-id"));
    }

    private static String why(HostView host) {
        var unresolved = host.config().hostname().isEmpty()
                && host.facts().machine().fqdn().isEmpty();
        return (unresolved ? "could not resolve the host's fully qualified name, and " : "") + "the node name "
                + host.nodeName() + " is neither an EC2 private DNS name nor an instance ID, so the AWS cloud"
                + " controller manager would not find the instance";
    }
}
