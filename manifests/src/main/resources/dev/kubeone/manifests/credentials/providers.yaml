# The credentials that each provider requires. A name such as A|B is satisfied by either variable.
# required: all must be set. oneOf: at least one alternative must be complete; if exclusive, no other may be partly set.
# environmentOnly: never read from the credentials file. machineController: the names that machine-controller and
# operating-system-manager expect, with an optional transformation: base64, or https (adds the scheme).
aws:
  oneOf: [[AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY], [AWS_PROFILE]]
  environmentOnly: [AWS_PROFILE]
azure:
  required: [ARM_CLIENT_ID, ARM_CLIENT_SECRET, ARM_TENANT_ID, ARM_SUBSCRIPTION_ID]
  machineController:
    ARM_CLIENT_ID: AZURE_CLIENT_ID
    ARM_CLIENT_SECRET: AZURE_CLIENT_SECRET
    ARM_TENANT_ID: AZURE_TENANT_ID
    ARM_SUBSCRIPTION_ID: AZURE_SUBSCRIPTION_ID
digitalocean:
  required: [DIGITALOCEAN_TOKEN]
  machineController:
    DIGITALOCEAN_TOKEN: DO_TOKEN
gce:
  required: [GOOGLE_CREDENTIALS]
  machineController:
    GOOGLE_CREDENTIALS: GOOGLE_SERVICE_ACCOUNT base64
hetzner:
  required: [HCLOUD_TOKEN]
  machineController:
    HCLOUD_TOKEN: HZ_TOKEN
kubevirt:
  required: [KUBEVIRT_KUBECONFIG]
nutanix:
  required: [NUTANIX_ENDPOINT, NUTANIX_PORT, NUTANIX_USERNAME, NUTANIX_PASSWORD]
  optional: [NUTANIX_INSECURE, NUTANIX_PROXY_URL, NUTANIX_CLUSTER_NAME]
openstack:
  required: [OS_AUTH_URL, OS_REGION_NAME]
  oneOf:
    - [OS_USERNAME, OS_PASSWORD, OS_DOMAIN_NAME, OS_TENANT_ID|OS_TENANT_NAME]
    - [OS_APPLICATION_CREDENTIAL_ID, OS_APPLICATION_CREDENTIAL_SECRET]
  exclusive: true
equinixmetal:
  oneOf: [[METAL_AUTH_TOKEN, METAL_PROJECT_ID], [PACKET_API_KEY, PACKET_PROJECT_ID]]
  exclusive: true
vmwareCloudDirector:
  required: [VCD_ORG, VCD_URL, VCD_VDC]
  oneOf: [[VCD_API_TOKEN], [VCD_USER, VCD_PASSWORD]]
  optional: [VCD_ALLOW_UNVERIFIED_SSL]
vsphere:
  required: [VSPHERE_SERVER, VSPHERE_USER, VSPHERE_PASSWORD]
  machineController:
    VSPHERE_SERVER: VSPHERE_ADDRESS https
    VSPHERE_USER: VSPHERE_USERNAME
none: {}
