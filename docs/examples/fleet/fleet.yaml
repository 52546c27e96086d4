# Try it on simulated hosts: KUBEONE_HOSTS=simulated KUBEONE_SIMULATION_SPEED=10 kubeone-client fleet apply
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneFleet
name: shops
waves:
  - name: canary
    soak: 10s
    clusters:
      - manifest: dev.yaml
  - name: production
    concurrency: 2
    clusters:
      - manifest: shop-east.yaml
      - manifest: shop-west.yaml
