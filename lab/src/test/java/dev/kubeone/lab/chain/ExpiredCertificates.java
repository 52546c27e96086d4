package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;
import java.util.stream.Stream;

/** Replaces all certificates but the CAs with expired or expiring ones. */
final class ExpiredCertificates {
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
                -startdate 20250101000000Z -enddate "${until:-20260101000000Z}" -out past.crt 2>/dev/null
              cat past.crt >"$1"
            }
            kubelet_of() { # node
              kubeadm kubeconfig user --org system:nodes --client-name "system:node:$1" 2>/dev/null >user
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

    private ExpiredCertificates() {}

    /** Leaves the control plane's certificates valid for some more days, and restarts nothing. */
    static void plantExpiring(LabHosts hosts, String controlPlane, int days) {
        hosts.onHost(controlPlane, "until=$(date -u -d '" + days + " days' +%Y%m%d%H%M%SZ)\n" + CONTROL_PLANE);
    }

    /** kubeadm reads its configuration from the API, so the kubelets are first. */
    static void plant(LabHosts hosts, List<String> controlPlanes, List<String> workers) {
        var all = Stream.concat(workers.stream(), controlPlanes.stream()).toList();
        for (var host : all) {
            var certificate = hosts.onHost(controlPlanes.get(0), PAST + "kubelet_of " + host);
            hosts.onHost(host, "cat >" + KUBELET + " <<'PEM'\n" + certificate + "\nPEM\n");
        }
        controlPlanes.forEach(host -> hosts.onHost(host, CONTROL_PLANE));
        all.forEach(host -> hosts.lab("reboot", host));
    }
}
