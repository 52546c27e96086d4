# A lab host: Debian or Ubuntu with systemd and sshd, and without containerd, kubelet and kubeadm:
# putting those on is the job of who installs.
ARG SUITE
FROM lab/host-rootfs:${SUITE}
COPY lab-init.sh /usr/local/sbin/lab-init
COPY runc.sh /usr/local/sbin/runc
# Every Go process wakes up each 20 microseconds while it works. With a timer slack, these wakeups share their interrupts.
RUN mkdir -p /etc/systemd/system.conf.d \
 && printf '[Manager]\nDefaultTimeoutStopSec=5s\nTimerSlackNSec=2ms\n' >/etc/systemd/system.conf.d/lab.conf \
 && echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/lab \
 && useradd --create-home --shell /bin/bash op \
 && echo 'op ALL=(ALL) NOPASSWD:ALL' >/etc/sudoers.d/op \
 && chmod 440 /etc/sudoers.d/op \
 && printf 'PasswordAuthentication no\nUseDNS no\n' >/etc/ssh/sshd_config.d/lab.conf \
 && systemctl mask systemd-udevd.service systemd-udevd-kernel.socket systemd-udevd-control.socket \
      systemd-udev-trigger.service getty.target console-getty.service systemd-remount-fs.service \
      dev-hugepages.mount sys-fs-fuse-connections.mount sys-kernel-config.mount sys-kernel-debug.mount \
      sys-kernel-tracing.mount apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer \
      proc-sys-fs-binfmt_misc.automount \
 && systemctl set-default multi-user.target \
 && systemctl enable ssh.service
STOPSIGNAL SIGRTMIN+3
ENV container=docker
ENTRYPOINT ["/usr/local/sbin/lab-init"]
