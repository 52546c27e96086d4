{"name": "j", "hosts": [{"public_address": "192.0.2.1", "ssh_port": 22}], "provider": {"name": "aws"},
 "machine_controller": {"deploy": false, "credentials": {"AWS_REGION": "x"}}}
