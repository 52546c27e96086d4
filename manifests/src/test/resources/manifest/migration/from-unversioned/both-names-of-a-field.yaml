name: both
hosts:
- public_address: 192.0.2.1
  publicAddress: 192.0.2.2
