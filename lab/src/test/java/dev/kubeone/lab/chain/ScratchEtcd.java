package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import dev.kubeone.lab.Program;
import java.nio.file.Path;
import java.util.Map;

/** Verifies an etcd snapshot by restoring it into a temporary etcd and comparing the key count with the cluster's. */
final class ScratchEtcd {
    private final LabHosts hosts;

    ScratchEtcd(LabHosts hosts) {
        this.hosts = hosts;
    }

    /**
     * Restores the snapshot into a temporary etcd on the first control plane node, and counts the keys.
     */
    long restoredKeys(Path file) {
        Program.run(Map.of(), "docker", "cp", file.toString(), hosts.controlPlane(1) + ":/var/tmp/restore.db")
                .mustSucceed();
        return number(hosts.onHost(hosts.controlPlane(1), """
                image=$(sed -n 's/^ *image: //p' /etc/kubernetes/manifests/etcd.yaml)
                tool() { ctr -n k8s.io run --rm --net-host --mount type=bind,src=/var/tmp,dst=/var/tmp,options=rbind:rw "$image" "$@"; }
                rm -rf /var/tmp/scratch
                if [[ $image == *:3.5.* ]]; then restorer=etcdctl; else restorer=etcdutl; fi
                tool restore $restorer snapshot restore /var/tmp/restore.db --data-dir /var/tmp/scratch >/dev/null 2>&1
                tool scratch etcd --data-dir /var/tmp/scratch --listen-client-urls http://127.0.0.1:23790 \
                  --advertise-client-urls http://127.0.0.1:23790 --listen-peer-urls http://127.0.0.1:23800 >/dev/null 2>&1 &
                for _ in $(seq 100); do curl -fsS http://127.0.0.1:23790/health >/dev/null 2>&1 && break; sleep 0.2; done
                curl -fsS -d '{"key":"AA==","range_end":"AA==","count_only":true}' http://127.0.0.1:23790/v3/kv/range | jq -r .count
                ctr -n k8s.io tasks kill -s KILL scratch; wait
                rm -rf /var/tmp/scratch /var/tmp/restore.db
                """));
    }

    /** Returns the number of keys that the cluster had at the snapshot's revision. The API server compacts it after five minutes. */
    long liveKeysAt(long revision, String host) {
        return number(hosts.onHost(host, """
                pki=/etc/kubernetes/pki/etcd
                curl -fsS --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key \
                  -d '{"key":"AA==","range_end":"AA==","count_only":true,"revision":"%d"}' https://127.0.0.1:2379/v3/kv/range |
                  jq -r .count
                """.formatted(revision)));
    }

    /** Parses the only numeric line. Other lines are warnings from the tools. */
    private static long number(String output) {
        return output.lines()
                .filter(line -> line.matches("[0-9]+"))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no number in:\n" + output));
    }
}
