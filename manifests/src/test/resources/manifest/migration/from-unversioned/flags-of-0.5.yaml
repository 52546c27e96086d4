name: flags
versions: {kubernetes: "1.13.4"}
provider: {name: none}
features:
  enable_pod_security_policy: true
  # since 1.13
  enable_dynamic_audit_log: false   # not yet
apiserver: {address: "[2001:db8::7]:443"}
