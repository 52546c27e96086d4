package dev.kubeone.steps.balancer;

import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import java.util.stream.Collectors;

/** Renders the configuration and units of the built-in endpoint. */
public record BalancerFiles(KubeOneCluster manifest) {
    public static final String HAPROXY = "/etc/kubeone/endpoint/haproxy.cfg";
    public static final String KEEPALIVED = "/etc/kubeone/endpoint/keepalived.conf";
    public static final String HAPROXY_UNIT = "/etc/systemd/system/api-endpoint-haproxy.service";
    public static final String KEEPALIVED_UNIT = "/etc/systemd/system/api-endpoint-keepalived.service";

    /** Not VRRP's own group, so that routers with the same virtual router ID are not affected. */
    static final String GROUP = "224.0.0.218";

    private static final String HEADER = "# Written by kubeone. Changes are overwritten.\n";

    String haproxy() {
        return HEADER + """
                global
                  user haproxy
                  group haproxy
                defaults
                  mode tcp
                  timeout client 4h
                  timeout server 4h
                  timeout client-fin 30s
                  timeout connect 1s
                  timeout check 3s
                  retries 3
                  option redispatch 1
                  option clitcpka
                  option srvtcpka
                frontend api
                  bind :%d
                  # /readyz fails on all API servers while etcd elects a leader.
                  use_backend listening if { nbsrv(ready) eq 0 }
                  default_backend ready
                backend ready
                  balance roundrobin
                  option httpchk GET /readyz
                  http-check expect status 200
                  default-server check check-ssl verify none inter 1s fall 2 rise 2 tcp-ut 5s
                %s
                backend listening
                  balance roundrobin
                %2$s
                """.formatted(manifest.apiEndpoint().port(), servers());
    }

    /** A host whose name does not resolve must not keep haproxy from starting. */
    private String servers() {
        return manifest.controlPlane().hosts().stream()
                .map(HostConfig::privateAddress)
                .sorted()
                .map(address -> "  server %s %s:%d init-addr libc,none"
                        .formatted(address, ComponentArguments.inUrl(address), ApiEndpoint.API_SERVER_PORT))
                .collect(Collectors.joining("\n"));
    }

    /**
     * With multicast, the file does not depend on the membership: a host that joins or leaves still hears the holder.
     *
     * <p>A host that is cut off holds the address too. It has the lowest priority while it reaches no ready API server, so that it
     * yields when it returns, and the connections through the other holder survive.
     */
    String keepalived(HostConfig host) {
        var address = manifest.apiEndpoint().virtualIP();
        var routerId = Math.max(1, Integer.parseInt(address.substring(address.lastIndexOf('.') + 1)));
        return HEADER
                + """
                global_defs {
                  vrrp_version 3
                  vrrp_mcast_group4 %s
                  vrrp_priority -20
                  vrrp_garp_master_delay 1
                  vrrp_garp_master_refresh 60
                  enable_script_security
                  script_user haproxy
                }
                vrrp_script ready {
                  script "/usr/bin/curl -fks --noproxy 127.0.0.1 --max-time 2 https://127.0.0.1:%d/readyz"
                  interval 3
                  fall 2
                  weight -253
                }
                vrrp_instance api {
                  include /etc/kubeone/endpoint/interface.conf
                  state BACKUP
                  nopreempt
                  priority %d
                  virtual_router_id %d
                  advert_int 0.4
                  track_script {
                    ready
                  }
                  virtual_ipaddress {
                    %s/32
                  }
                }
                """.formatted(
                        GROUP, manifest.apiEndpoint().port(), priority(host.privateAddress()), routerId, address);
    }

    /**
     * A backup waits 1.6 ms less for each step of priority. Backups with the same priority take the address at the same
     * moment, and the one that yields resets its connections. The factor keeps neighboring addresses far apart.
     */
    static int priority(String address) {
        var number =
                address.matches("[0-9.]+") ? Integer.parseInt(address.replaceFirst(".*[.]", "")) : address.hashCode();
        return 1 + Math.floorMod(number * 97L, 254);
    }

    String haproxyUnit() {
        return HEADER + """
                [Unit]
                Description=Load balancer for the Kubernetes API
                After=network-online.target
                Wants=network-online.target api-endpoint-keepalived.service
                StartLimitIntervalSec=0

                [Service]
                Type=notify
                ExecStart=/usr/sbin/haproxy -Ws -f %s
                ExecReload=/bin/kill -USR2 $MAINPID
                KillMode=mixed
                SuccessExitStatus=143
                Restart=always
                RestartSec=1
                Nice=-10
                OOMScoreAdjust=-999
                LimitNOFILE=65536

                [Install]
                WantedBy=multi-user.target
                """.formatted(HAPROXY);
    }

    /** The host gives up the address whenever haproxy is not running, and also if keepalived is killed. */
    String keepalivedUnit() {
        return HEADER + """
                [Unit]
                Description=Virtual IP of the Kubernetes API
                BindsTo=api-endpoint-haproxy.service
                After=api-endpoint-haproxy.service
                StartLimitIntervalSec=0

                [Service]
                RuntimeDirectory=api-endpoint
                ExecStart=/usr/sbin/keepalived --dont-fork --vrrp --use-file %s --pid /run/api-endpoint/main.pid --vrrp_pid /run/api-endpoint/vrrp.pid
                ExecStopPost=-/bin/sh -c 'ip address flush to %s/32'
                Restart=always
                RestartSec=1
                OOMScoreAdjust=-999

                [Install]
                WantedBy=multi-user.target
                """.formatted(KEEPALIVED, manifest.apiEndpoint().virtualIP());
    }
}
