package dev.kubeone.lab.chain;

import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.Program;
import java.util.List;
import java.util.Map;

/** An HTTP proxy with a password. It runs on the first control plane, where the names of the lab's mirror resolve. */
record LabProxy(LabCluster lab, ChangingCluster cluster, int port) {
    /** Starts it, or restarts it with another password. */
    void start(String password) {
        var host = cluster.controlPlanes.get(0);
        Program.run(Map.of(), "docker", "cp", "/usr/bin/tinyproxy", host + ":/srv/tinyproxy-" + port)
                .mustSucceed();
        lab.hosts().onHost(host, """
                set -e
                printf '%%s\\n' 'Port %1$d' 'BasicAuth ops %2$s' 'ConnectPort 443' 'LogLevel Connect' >/srv/proxy-%1$d.conf
                systemctl restart proxy-%1$d 2>/dev/null ||
                  systemd-run -q --unit proxy-%1$d -p StandardOutput=append:/srv/proxy-%1$d.log /srv/tinyproxy-%1$d -d -c /srv/proxy-%1$d.conf
                """.formatted(port, password));
    }

    void stop() {
        lab.hosts().onHost(cluster.controlPlanes.get(0), "systemctl stop proxy-" + port);
    }

    /** Makes it the proxy of the manifest. */
    void use(String password) {
        cluster.change("proxy: {http: '%1$s', https: '%1$s', username: ops, password: 'file:%2$s'}"
                .formatted(url(""), LabCluster.write(lab.folder().resolve("proxy-password"), password + "\n")));
    }

    /** @param login "" or text that ends in @ */
    String url(String login) {
        return "http://" + login + cluster.address(1) + ":" + port;
    }

    /** The destinations of the requests so far, such as {@code registry.k8s.io:443}. */
    List<String> destinations() {
        return lab.hosts()
                .onHost(
                        cluster.controlPlanes.get(0),
                        "sed -nE 's/.*Request [^:]*: [A-Z]+ ([^ ]+).*/\\1/p' /srv/proxy-" + port + ".log")
                .lines()
                .toList();
    }
}
