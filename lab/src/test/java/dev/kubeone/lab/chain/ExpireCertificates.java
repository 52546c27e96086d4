package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;

/** The cluster was off until all certificates but the CAs expired: kubelets do not start, and admin.conf is rejected. */
final class ExpireCertificates extends Scenario {
    /**
     * Reissues certificates with past dates. The hosts do not have faketime, and this works with every OpenSSL version.
     */
    private static final String PAST = """
            set -e
            cd $(mktemp -d)
            pki=/etc/kubernetes/pki
            touch index.txt
            printf '%s\\n' '[ca]' 'default_ca = d' '[d]' 'database = index.txt' 'unique_subject = no' 'new_certs_dir = .' \\
              'rand_serial = yes' 'default_md = sha256' 'policy = p' 'copy_extensions = copyall' \\
              '[p]' 'organizationName = optional' 'commonName = supplied' >ca.cnf
            past() { # certificate, key, authority
              openssl x509 -x509toreq -copy_extensions copyall -in "$1" -signkey "$2" -out request 2>/dev/null
              openssl ca -batch -notext -preserveDN -config ca.cnf -cert "$pki/$3.crt" -keyfile "$pki/$3.key" -in request \\
                -startdate 20250101000000Z -enddate 20260101000000Z -out past.crt 2>/dev/null
              cat past.crt >"$1"
            }
            kubelet_of() { # node
              kubeadm kubeconfig user --org system:nodes --client-name "system:node:$1" \\
                --config /etc/kubernetes/kubeone/kubeadm.yaml 2>/dev/null >user
              sed -n 's/.*client-certificate-data: //p' user | base64 -d >kubelet.crt
              sed -n 's/.*client-key-data: //p' user | base64 -d >kubelet.key
              past kubelet.crt kubelet.key ca
              cat kubelet.crt kubelet.key
            }
            """;

    private static final String CONTROL_PLANE = PAST + """
            for name in apiserver apiserver-kubelet-client; do past $pki/$name.crt $pki/$name.key ca; done
            past $pki/front-proxy-client.crt $pki/front-proxy-client.key front-proxy-ca
            for name in apiserver-etcd-client etcd/server etcd/peer etcd/healthcheck-client; do
              past $pki/$name.crt $pki/$name.key etcd/ca
            done
            for name in admin controller-manager scheduler; do
              file=/etc/kubernetes/$name.conf
              sed -n 's/.*client-certificate-data: //p' $file | base64 -d >user.crt
              sed -n 's/.*client-key-data: //p' $file | base64 -d >user.key
              past user.crt user.key ca
              sed -i "s/client-certificate-data: .*/client-certificate-data: $(base64 -w0 user.crt)/" $file
            done
            """;

    private static final String KUBELET = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    @Override
    void run() {
        availability.expectOutage();
        var certificate = onFirst(PAST + "kubelet_of " + hosts.worker(1));
        hosts.onHost(hosts.worker(1), "cat >" + KUBELET + " <<'PEM'\n" + certificate + "\nPEM\n");
        onFirst(PAST + "kubelet_of " + controlPlane(1) + " >new && cat new >" + KUBELET);
        onFirst(CONTROL_PLANE);
        Stream.of(hosts.worker(1), controlPlane(1)).forEach(host -> hosts.lab("reboot", host));

        assertThat(client("drift").mustExit(DRIFT).output())
                .contains("certificates have expired", "the kubelet client certificate has expired");
        apply();
    }
}
