package dev.kubeone.lab;

/** A package source on a host itself, which offers packages that a test makes up. */
public record UpdateSource(Shell shell) {
    /** What the packages of kernels and of the C library do. */
    static final String NEEDS_REBOOT = "touch /run/reboot-required";

    /** Runs a command as root. It must succeed. */
    interface Shell {
        String run(String line);
    }

    public static UpdateSource on(LabHosts hosts, String host) {
        return new UpdateSource(line -> hosts.onHost(host, line));
    }

    /** Installs version 1 of the packages. */
    public UpdateSource installed(String... names) {
        for (var name : names) {
            shell.run(build("/tmp/base", name, 1, "", "") + "dpkg -i /tmp/base/" + name + "_1.deb");
        }
        return this;
    }

    /**
     * @param suite "updates" or "lab-security"
     * @param script runs when the package is configured
     */
    public UpdateSource offer(String suite, String name, int version, String depends, String script) {
        shell.run(build("/srv/" + suite, name, version, depends, script) + """
                cd /srv/%1$s
                apt-ftparchive packages . >Packages
                echo 'deb [trusted=yes] copy:/srv/%1$s ./' >/etc/apt/sources.list.d/%1$s.list
                rm -f /var/lib/apt/lists/_srv_%1$s_*
                """.formatted(suite));
        return this;
    }

    /** Offers a version that needs a reboot. */
    public void offer(String name, int version) {
        offer("updates", name, version, "", NEEDS_REBOOT);
    }

    public String version(String name) {
        return shell.run("dpkg-query -W -f '${Version}' " + name).strip();
    }

    private static String build(String directory, String name, int version, String depends, String script) {
        return """
                set -e
                root=$(mktemp -d)
                mkdir -p %1$s $root/DEBIAN
                printf '%%s\\n' 'Package: %2$s' 'Version: %3$d' 'Architecture: all' 'Maintainer: lab' 'Description: lab' \\
                  'Depends: %4$s' >$root/DEBIAN/control
                cat >$root/DEBIAN/postinst <<'END'
                #!/bin/sh -e
                %5$s
                END
                chmod -R 755 $root
                dpkg-deb --build $root %1$s/%2$s_%3$d.deb
                """.formatted(directory, name, version, depends.isEmpty() ? "dpkg" : depends, script);
    }
}
