# Alert rules for Prometheus. test/server/metrics/examples.test.ts checks that each name and label is one that /metrics has.
groups:
  - name: template-hub
    rules:
      - alert: TemplateHubDown
        expr: absent(template_hub_build_info)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No Template Hub answers.
      - alert: TemplateHubStoreDown
        expr: template_hub_database_up == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The database of {{ $labels.instance }} does not answer.
      - alert: TemplateHubClusterUnreachable
        expr: template_hub_cluster_up == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} cannot be scanned. hub cluster probe {{ $labels.cluster }}
      - alert: TemplateHubClusterDegraded
        expr: template_hub_cluster_status{status="DEGRADED"} == 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} is not wholly there. hub cluster list
      - alert: TemplateHubScanOld
        expr: template_hub_scan_age_seconds > 3600
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} was not scanned for {{ $value | humanizeDuration }}.
      - alert: TemplateHubLoginRefused
        expr: increase(template_hub_proxmox_request_duration_seconds_count{code="UNAUTHENTICATED"}[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} refuses the login. hub doctor --cluster {{ $labels.cluster }}
      - alert: TemplateHubCertificateChanged
        expr: increase(template_hub_proxmox_request_duration_seconds_count{code="TLS_UNTRUSTED"}[15m]) > 0
        labels: { severity: critical }
        annotations:
          summary: Cluster {{ $labels.cluster }} shows a certificate that is not trusted.
      - alert: TemplateHubRunsFail
        expr: increase(template_hub_runs{state="FAILED"}[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: A run failed on cluster {{ $labels.cluster }}. hub replicate status --cluster {{ $labels.cluster }}
      - alert: TemplateHubReplicasOutdated
        expr: template_hub_replica_lag_seconds > 86400
        labels: { severity: warning }
        annotations:
          summary: A replica of cluster {{ $labels.cluster }} is behind its original for {{ $value | humanizeDuration }}.
      - alert: TemplateHubPlacementsFail
        expr: template_hub_placements{state="FAILED"} > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} lacks {{ $value }} replicas that could not be made. hub replicate plan
      - alert: TemplateHubWebhooksWait
        expr: template_hub_webhook_deliveries{state="pending"} > 100
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Webhooks are not delivered.
      - alert: TemplateHubSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(template_hub_request_duration_seconds_bucket[5m]))) > 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: One request in a hundred takes longer than a second.
