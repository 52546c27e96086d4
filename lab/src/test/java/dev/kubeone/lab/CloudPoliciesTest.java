package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every pod on a control plane can use the identity that an example module gives its instance. */
class CloudPoliciesTest {

    @Test
    void theAwsControllersMayProvisionLoadBalancersAndVolumes() throws IOException {
        assertThat(Checkout.read("docs/examples/terraform/aws/main.tf")).contains("/control-plane-policy.json.tftpl");
        assertThat(AwsPolicy.ofControlPlanes()
                        .denied(List.of(
                                "ec2:DescribeInstances",
                                "ec2:DescribeInstanceTopology",
                                "ec2:CreateSecurityGroup",
                                "ec2:AuthorizeSecurityGroupIngress",
                                "elasticloadbalancing:CreateLoadBalancer",
                                "elasticloadbalancing:RegisterInstancesWithLoadBalancer",
                                "elasticloadbalancing:DeleteLoadBalancer",
                                "ec2:CreateVolume",
                                "ec2:AttachVolume")))
                .isEmpty();
    }

    @Test
    void aPodOnAwsControlsNoInstanceAndChangesNothingWithoutALimit() throws IOException {
        var policy = AwsPolicy.ofControlPlanes();
        var dangerous = List.of(
                "ec2:RunInstances",
                "ec2:TerminateInstances",
                "ec2:ModifyInstanceAttribute",
                "ec2:DescribeInstanceAttribute",
                "ec2:ModifySnapshotAttribute",
                "iam:PassRole");

        assertThat(policy.denied(dangerous)).isEqualTo(dangerous);
        assertThat(policy.unlimited()).isNotEmpty().allMatch(action -> action.matches("\\w+:Describe\\w+"));
    }

    @Test
    void aWildcardAllowsOnlyTheActionsOfItsService() throws IOException {
        var policy = AwsPolicy.of("""
                {"Statement": [{"Effect": "Allow", "Action": "ec2:*", "Resource": "*"}]}""");

        assertThat(policy.denied(List.of("ec2:RunInstances", "iam:PassRole"))).containsExactly("iam:PassRole");
        assertThat(policy.unlimited()).containsExactly("ec2:*");
    }

    @Test
    void instancesOnGceHaveNoServiceAccount() {
        assertThat(Checkout.read("docs/examples/terraform/gce/main.tf")).doesNotContain("service_account");
    }
}
