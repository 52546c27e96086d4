package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.UpdateSource;
import java.util.List;

/**
 * Patches a host with an interrupted dpkg and an expired key of a Kubernetes source, while a package is republished. An update of the
 * real libc6 reboots it. It then gets all of Debian's security updates.
 */
final class PatchNeglectedHost extends Scenario {
    /** The image may have the newest libc6, so dpkg's record is made older. Only libc6 is taken from the distribution. */
    private static final String NEGLECT = """
            set -e
            sed -i '/^Package: libc6$/,/^$/s/^Version: .*/&~/' /var/lib/dpkg/status
            printf 'Package: libc6 libc-bin\\nPin: version *\\nPin-Priority: 500\\n\\nPackage: *\\nPin: origin pkgs.k8s.io\\nPin-Priority: 50\\n' >/etc/apt/preferences.d/lab
            mkdir -p /srv/core:/stable:/v1.28; cd /srv/core:/stable:/v1.28
            gpg="gpg --homedir $(mktemp -d) --batch --quiet --faked-system-time 20200101T000000!"
            $gpg --passphrase '' --quick-generate-key old ed25519 sign 1d; $gpg --export >/srv/old.gpg
            touch Packages; apt-ftparchive release . | $gpg --clearsign >InRelease
            echo "deb [signed-by=/srv/old.gpg] copy:$PWD ./" >/etc/apt/sources.list.d/old.list
            apt-get update 2>&1 | grep EXPKEYSIG
            echo 'deb [trusted=yes] copy:/srv/gone ./' >/etc/apt/sources.list.d/gone.list
            touch /var/lib/dpkg/updates/0000
            """;

    private static final String REPUBLISH = """
            hooks:
              afterDrain:
                - name: republish
                  script: |
                    cd /srv/updates; rm *.deb; sed -i 's/^Version: 2/Version: 3/' Packages
                    rm /etc/apt/sources.list.d/old.list /var/lib/apt/lists/_srv_updates_*
                    apt-get -qq update; apt-get clean
            """;

    @Override
    void run() {
        var host = hosts.worker(1);
        var source = UpdateSource.on(hosts, host)
                .installed("libexample", "stuck")
                .offer("updates", "libexample", 2, "", "")
                .offer("lab-security", "stuck", 2, "not-published", "");
        hosts.addDistributionSource(host);
        hosts.onHost(host, NEGLECT);
        cluster.change(REPUBLISH);

        assertThat(client("patch", "-y", "--hosts", host).mustExit(BLOCKED).output())
                .contains("that package source in /etc/apt/sources.list.d/gone.list");
        hosts.onHost(host, "rm /etc/apt/sources.list.d/gone.list");

        assertThat(succeed("patch", "-y", "--hosts", host))
                .contains("apt keeps back the updates of stuck (security fix)", "libc6", "rebooted with kernel");
        assertThat(source.version("libexample")).isEqualTo("2");
        assertThat(succeed("reboot", "-y", "--if-required", "--hosts", host)).contains("Nothing to do");

        cluster.change("hooks: null");
        hosts.onHost(
                host,
                "test ! -e /var/cache/kubeone-updates && cd /etc/apt && rm preferences.d/lab sources.list.d/{distribution,updates,lab-security}.list");
        installSecurityUpdates(host);
    }

    private void installSecurityUpdates(String host) {
        hosts.onHost(
                host,
                "echo '" + hosts.lab("mirror-security").strip()
                        + "' >/etc/apt/sources.list.d/security.list; apt-get -qq update");
        var pending = pendingSecurityUpdates(host);
        assertThat(pending).isNotEmpty();

        succeed("patch", "-y", "--security-only", "--hosts", host);

        System.out.println("installed " + pending.size() + " security updates: " + pending);
        assertThat(pendingSecurityUpdates(host)).isEmpty();
        assertThat(hosts.onHost(host, "dpkg --audit; rm /etc/apt/sources.list.d/security.list"))
                .isEmpty();
    }

    private List<String> pendingSecurityUpdates(String host) {
        return hosts.onHost(host, "apt-get -s upgrade | awk '/^Inst .*Debian-Security/ {print $2}'")
                .lines()
                .toList();
    }
}
