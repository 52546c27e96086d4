name: bare
versions:
  kubernetes: 1.13.4
apiserver:
  address: 2001:db8::9
provider:
  name: none
