# Prometheus alert rules. Test them with: promtool test rules alerts.test.yaml
groups:
  - name: template-hub
    rules:
      - alert: TemplateHubDown
        expr: absent(template_hub_build_info)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No Template Hub server is reporting metrics.
      - alert: TemplateHubDatabaseDown
        expr: template_hub_database_up == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The database of {{ $labels.instance }} is unreachable.
      - alert: TemplateHubClusterUnreachable
        expr: template_hub_cluster_up == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} cannot be scanned. Run template-hub cluster probe {{ $labels.cluster }}
      - alert: TemplateHubClusterDegraded
        expr: template_hub_cluster_status{status="DEGRADED"} == 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} is degraded. Run template-hub cluster list
      - alert: TemplateHubScanStale
        expr: template_hub_scan_age_seconds > 3600
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} has not been scanned for {{ $value | humanizeDuration }}.
      # The first error creates a series, which increase() does not count. The second line of each rule covers that.
      - alert: TemplateHubAuthFailed
        expr: |
          increase(template_hub_proxmox_request_duration_seconds_count{code="UNAUTHENTICATED"}[15m]) > 0
          or (template_hub_proxmox_request_duration_seconds_count{code="UNAUTHENTICATED"} unless template_hub_proxmox_request_duration_seconds_count offset 15m)
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} rejected the credentials. Run template-hub doctor --cluster {{ $labels.cluster }}
      - alert: TemplateHubCertificateChanged
        expr: |
          increase(template_hub_proxmox_request_duration_seconds_count{code="TLS_UNTRUSTED"}[15m]) > 0
          or (template_hub_proxmox_request_duration_seconds_count{code="TLS_UNTRUSTED"} unless template_hub_proxmox_request_duration_seconds_count offset 15m)
        labels: { severity: critical }
        annotations:
          summary: Cluster {{ $labels.cluster }} presented an untrusted certificate.
      - alert: TemplateHubRunFailed
        expr: max by (cluster) (template_hub_recent_failed_runs) > 0
        labels: { severity: warning }
        annotations:
          summary: A run failed on cluster {{ $labels.cluster }}. Run template-hub replicate status --cluster {{ $labels.cluster }}
      - alert: TemplateHubReplicasOutdated
        expr: template_hub_replica_lag_seconds > 86400
        labels: { severity: warning }
        annotations:
          summary: A replica in cluster {{ $labels.cluster }} has been outdated for {{ $value | humanizeDuration }}.
      - alert: TemplateHubPlacementsFailed
        expr: template_hub_placements{state="FAILED"} > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: Cluster {{ $labels.cluster }} has {{ $value }} failed placements. Run template-hub replicate plan
      - alert: TemplateHubImageStale
        expr: max by (family) (template_hub_family_image_age_seconds and template_hub_family_image_stale == 1)
        labels: { severity: warning }
        annotations:
          summary: The image of family {{ $labels.family }} is {{ $value | humanizeDuration }} old. Run template-hub family check {{ $labels.family }}
      - alert: TemplateHubBuildFailed
        expr: max by (family) (template_hub_family_build_failed) == 1
        labels: { severity: warning }
        annotations:
          summary: The last check or build of family {{ $labels.family }} failed. Run template-hub status
      - alert: TemplateHubWebhookBacklog
        expr: template_hub_webhook_deliveries{state="pending"} > 100
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: More than 100 webhook deliveries are pending.
      - alert: TemplateHubHighLatency
        expr: histogram_quantile(0.99, sum by (le) (rate(template_hub_request_duration_seconds_bucket[5m]))) > 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The 99th percentile of request latency exceeds one second.
