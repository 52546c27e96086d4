package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Checkout;
import dev.kubeone.lab.LabHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;

/** Installs the manifest in the README, with the lab's addresses, names and key. */
final class InstallReadmeManifest extends Scenario {
    static String readme() {
        return Checkout.read("README.md").replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
    }

    static boolean mirrorHasCanal(LabHosts hosts) {
        return hosts.tryLab("mirror-component-check", "canal").code() == 0;
    }

    @Override
    void run() throws IOException {
        hosts.addDistributionSource();
        cluster.use(Pattern.compile("192\\.0\\.2\\.1(\\d)")
                .matcher(readme())
                .replaceAll(address ->
                        cluster.address(address.group(1).equals("0") ? 9 : Integer.parseInt(address.group(1))))
                .replace("hostname: ", "hostname: " + hosts.controlPlane(1).replace("cp-1", ""))
                .replace("~/.ssh/id_ed25519", cluster.keyFile()));
        if (!mirrorHasCanal(hosts)) {
            cluster.change("clusterNetwork: {cni: {flannel: {}}}");
        }

        apply("--accept-new-host-keys");

        kubectl("create secret generic by-default --from-literal=word=in-the-open");
        onFirst(
                "grep -qa k8s:enc:secretbox /var/lib/etcd/member/wal/*.wal && ! grep -a in-the-open /var/lib/etcd/member/wal/*.wal");
        assertThat(succeed("status")).doesNotContain("plaintext");
        var jobs = hosts.journal(controlPlane(1)).lines();
        assertThat(apply()).contains("Nothing to do");
        assertThat(hosts.journal(controlPlane(1)).lines()).isEqualTo(jobs);
        lab.client("kubeconfig", cluster.name(), "-o", file("kubeconfig").toString())
                .mustSucceed();
        assertThat(file("kubeconfig")).content().contains("client-key-data", cluster.address(9) + ":8443");
        assertThat(Files.getPosixFilePermissions(file("kubeconfig")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(succeed("certificates", "list"))
                .containsPattern("pki/apiserver.crt .* CN=kube-apiserver .*" + cluster.address(9));
    }
}
