name: anchored
provider:
  name: hetzner
hosts:
- &first
  public_address: 192.0.2.1
  ssh_username: ops   # the same everywhere
  ssh_port: 2222
- <<: *first
  public_address: 192.0.2.2
- <<: *first
  public_address: 192.0.2.3
  ssh_port: 22
