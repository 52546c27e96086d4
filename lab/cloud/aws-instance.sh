#!/bin/sh
# Purpose: makes a lab host resemble an EC2 instance of Ubuntu's image. It runs at each start, before systemd.
# Inputs:  PRIVATE_DNS_NAME, ADDRESS, PUBLIC_KEY, and EMULATOR as ADDRESS:PORT
# Effect:  sets the hostname, adds the user ubuntu, and forwards the metadata service to the emulator.
set -eu

# The host owns the metadata address, so no request for it leaves the host.
ip address replace 169.254.169.254/32 dev lo scope host
cat >/etc/systemd/system/lab-metadata.service <<UNIT
[Service]
ExecStart=/usr/bin/socat TCP-LISTEN:80,bind=169.254.169.254,fork,reuseaddr TCP:$EMULATOR
UNIT
ln -sf ../lab-metadata.service /etc/systemd/system/multi-user.target.wants/

echo "${PRIVATE_DNS_NAME%%.*}" >/etc/hostname
hostname -F /etc/hostname
sed -i "s/^${ADDRESS}[[:space:]].*/$ADDRESS $PRIVATE_DNS_NAME ${PRIVATE_DNS_NAME%%.*}/" /etc/hosts

if [ ! -d /home/ubuntu ]; then useradd --create-home --shell /bin/bash ubuntu; fi
echo 'ubuntu ALL=(ALL) NOPASSWD:ALL' >/etc/sudoers.d/ubuntu
install -d -m 700 -o ubuntu /home/ubuntu/.ssh
echo "$PUBLIC_KEY" >/home/ubuntu/.ssh/authorized_keys
