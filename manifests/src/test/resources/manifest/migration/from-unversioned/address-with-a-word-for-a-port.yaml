name: bare
versions:
  kubernetes: 1.13.4
apiserver:
  address: lb.example.com:https
provider:
  name: none
