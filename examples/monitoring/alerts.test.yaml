# Run with: promtool test rules alerts.test.yaml
rule_files: [alerts.yaml]
tests:
  - name: The server stops
    interval: 1m
    input_series:
      - series: template_hub_build_info
        values: 1 1 stale
    alert_rule_test:
      - { alertname: TemplateHubDown, eval_time: 5m, exp_alerts: [] }
      - alertname: TemplateHubDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No Template Hub server is reporting metrics.

  - name: The database fails
    interval: 1m
    input_series:
      - series: template_hub_database_up{instance="hub"}
        values: 1 0x5
    alert_rule_test:
      - { alertname: TemplateHubDatabaseDown, eval_time: 2m, exp_alerts: [] }
      - alertname: TemplateHubDatabaseDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: critical, instance: hub }
            exp_annotations:
              summary: The database of hub is unreachable.

  - name: A cluster stays unreachable
    interval: 1m
    input_series:
      - series: template_hub_cluster_up{cluster="lab"}
        values: 1 0x20
    alert_rule_test:
      - { alertname: TemplateHubClusterUnreachable, eval_time: 10m, exp_alerts: [] }
      - alertname: TemplateHubClusterUnreachable
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab }
            exp_annotations:
              summary: Cluster lab cannot be scanned. Run template-hub cluster probe lab

  - name: A cluster stays degraded
    interval: 1m
    input_series:
      - series: template_hub_cluster_status{cluster="lab",status="DEGRADED"}
        values: 1x40
    alert_rule_test:
      - { alertname: TemplateHubClusterDegraded, eval_time: 20m, exp_alerts: [] }
      - alertname: TemplateHubClusterDegraded
        eval_time: 35m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab, status: DEGRADED }
            exp_annotations:
              summary: Cluster lab is degraded. Run template-hub cluster list

  - name: Scans stop
    interval: 1m
    input_series:
      - series: template_hub_scan_age_seconds{cluster="lab"}
        values: 300 7200
    alert_rule_test:
      - { alertname: TemplateHubScanStale, eval_time: 0m, exp_alerts: [] }
      - alertname: TemplateHubScanStale
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab }
            exp_annotations:
              summary: Cluster lab has not been scanned for 2h 0m 0s.

  - name: The credentials are rejected for the first time
    interval: 1m
    input_series:
      - series: template_hub_proxmox_request_duration_seconds_count{cluster="lab",code="UNAUTHENTICATED"}
        values: _ 1x30
    alert_rule_test:
      - { alertname: TemplateHubAuthFailed, eval_time: 0m, exp_alerts: [] }
      - { alertname: TemplateHubAuthFailed, eval_time: 20m, exp_alerts: [] }
      - alertname: TemplateHubAuthFailed
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab, code: UNAUTHENTICATED }
            exp_annotations:
              summary: Cluster lab rejected the credentials. Run template-hub doctor --cluster lab

  - name: The credentials are rejected again
    interval: 1m
    input_series:
      - series: template_hub_proxmox_request_duration_seconds_count{cluster="lab",code="UNAUTHENTICATED"}
        values: 1x20 2x5
    alert_rule_test:
      - { alertname: TemplateHubAuthFailed, eval_time: 20m, exp_alerts: [] }
      - alertname: TemplateHubAuthFailed
        eval_time: 22m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab, code: UNAUTHENTICATED }
            exp_annotations:
              summary: Cluster lab rejected the credentials. Run template-hub doctor --cluster lab

  - name: A certificate is rejected for the first time
    interval: 1m
    input_series:
      - series: template_hub_proxmox_request_duration_seconds_count{cluster="lab",code="TLS_UNTRUSTED"}
        values: _ 1x30
    alert_rule_test:
      - { alertname: TemplateHubCertificateChanged, eval_time: 0m, exp_alerts: [] }
      - { alertname: TemplateHubCertificateChanged, eval_time: 20m, exp_alerts: [] }
      - alertname: TemplateHubCertificateChanged
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: critical, cluster: lab, code: TLS_UNTRUSTED }
            exp_annotations:
              summary: Cluster lab presented an untrusted certificate.

  - name: A run fails before the first scrape
    interval: 1m
    input_series:
      - series: template_hub_recent_failed_runs{cluster="lab",outcome="FAILED"}
        values: 1x59 0
    alert_rule_test:
      - { alertname: TemplateHubRunFailed, eval_time: 60m, exp_alerts: [] }
      - alertname: TemplateHubRunFailed
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab }
            exp_annotations:
              summary: A run failed on cluster lab. Run template-hub replicate status --cluster lab

  - name: Two servers report the same partially failed run
    interval: 1m
    input_series:
      - series: template_hub_recent_failed_runs{cluster="lab",outcome="PARTIAL",instance="a"}
        values: 0 1
      - series: template_hub_recent_failed_runs{cluster="lab",outcome="PARTIAL",instance="b"}
        values: 0 1
    alert_rule_test:
      - { alertname: TemplateHubRunFailed, eval_time: 0m, exp_alerts: [] }
      - alertname: TemplateHubRunFailed
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab }
            exp_annotations:
              summary: A run failed on cluster lab. Run template-hub replicate status --cluster lab

  - name: A replica stays outdated
    interval: 1m
    input_series:
      - series: template_hub_replica_lag_seconds{cluster="lab"}
        values: 3600 90000
    alert_rule_test:
      - { alertname: TemplateHubReplicasOutdated, eval_time: 0m, exp_alerts: [] }
      - alertname: TemplateHubReplicasOutdated
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab }
            exp_annotations:
              summary: A replica in cluster lab has been outdated for 1d 1h 0m 0s.

  - name: Placements keep failing
    interval: 1m
    input_series:
      - series: template_hub_placements{cluster="lab",state="FAILED"}
        values: 3x70
    alert_rule_test:
      - { alertname: TemplateHubPlacementsFailed, eval_time: 30m, exp_alerts: [] }
      - alertname: TemplateHubPlacementsFailed
        eval_time: 65m
        exp_alerts:
          - exp_labels: { severity: warning, cluster: lab, state: FAILED }
            exp_annotations:
              summary: Cluster lab has 3 failed placements. Run template-hub replicate plan

  - name: An image becomes stale
    interval: 1m
    input_series:
      - series: template_hub_family_image_age_seconds{cluster="lab",family="debian-13"}
        values: 7775700+60x10
      - series: template_hub_family_image_stale{cluster="lab",family="debian-13"}
        values: 0x4 1x5
      - series: template_hub_family_image_age_seconds{cluster="lab",family="rocky-9"}
        values: 9000000+60x10
      - series: template_hub_family_image_stale{cluster="lab",family="rocky-9"}
        values: 0x10
    alert_rule_test:
      - { alertname: TemplateHubImageStale, eval_time: 4m, exp_alerts: [] }
      - alertname: TemplateHubImageStale
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: warning, family: debian-13 }
            exp_annotations:
              summary: The image of family debian-13 is 90d 0h 0m 0s old. Run template-hub family check debian-13

  - name: A build fails and a later build succeeds
    interval: 1m
    input_series:
      - series: template_hub_family_build_failed{cluster="lab",family="debian-13"}
        values: 0x4 1x4 0x4
    alert_rule_test:
      - { alertname: TemplateHubBuildFailed, eval_time: 4m, exp_alerts: [] }
      - alertname: TemplateHubBuildFailed
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: warning, family: debian-13 }
            exp_annotations:
              summary: The last check or build of family debian-13 failed. Run template-hub status
      - { alertname: TemplateHubBuildFailed, eval_time: 12m, exp_alerts: [] }

  - name: Webhook deliveries accumulate
    interval: 1m
    input_series:
      - series: template_hub_webhook_deliveries{state="pending"}
        values: 150x40
    alert_rule_test:
      - { alertname: TemplateHubWebhookBacklog, eval_time: 20m, exp_alerts: [] }
      - alertname: TemplateHubWebhookBacklog
        eval_time: 35m
        exp_alerts:
          - exp_labels: { severity: warning, state: pending }
            exp_annotations:
              summary: More than 100 webhook deliveries are pending.

  - name: Requests are slow
    interval: 1m
    input_series:
      - series: template_hub_request_duration_seconds_bucket{le="1"}
        values: 0+5x20
      - series: template_hub_request_duration_seconds_bucket{le="5"}
        values: 0+10x20
      - series: template_hub_request_duration_seconds_bucket{le="+Inf"}
        values: 0+10x20
    alert_rule_test:
      - { alertname: TemplateHubHighLatency, eval_time: 10m, exp_alerts: [] }
      - alertname: TemplateHubHighLatency
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The 99th percentile of request latency exceeds one second.
