# Example Prometheus configuration for docker-compose.yml. Scrapes the worker and loads the alert rules.
global:
  scrape_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: kubeone-worker
    static_configs:
      - targets: ["127.0.0.1:9464"]
