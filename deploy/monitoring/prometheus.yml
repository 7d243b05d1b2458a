# For a Prometheus on the machine where `./agora metrics` runs. See docs/operating/monitoring.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: agora
    honor_labels: true # The metrics name their process themselves.
    http_sd_configs:
      - url: http://127.0.0.1:9464/targets
        refresh_interval: 30s
