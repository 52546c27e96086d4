name: forgotten
controlPlane:
  hosts:
  - publicAddress: 192.0.2.1
