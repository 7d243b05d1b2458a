# Alert rules for Prometheus. `help` is the section of the documentation that says what to do.
# test/system/programs/alerts.test.ts tries them with promtool.
groups:
  - name: agora
    rules:
      - alert: AgoraGroupTakesNoWrites
        expr: >-
          max by (group) (agora_replica_writable) == 0
          unless max by (group) (agora_replica_halted) == 1
          or sum by (group) (up{job="agora", group=~"customers|products.*"}) == 0
          unless on () sum(up{job="agora"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The {{ $labels.group }} group takes no writes. Start its members that are down.
          help: docs/operating/troubleshooting.md#too-few-members

      - alert: AgoraReplicaHalted
        expr: max by (group, position, command) (agora_replica_halted) == 1
        labels: { severity: critical }
        annotations:
          summary: >-
            Replicas of the {{ $labels.group }} group have halted at position {{ $labels.position }}
            ({{ $labels.command }}). Install a corrected build, or see ./agora status on refusing it.
          help: docs/operating/halts.md#what-to-do

      # Members without a vote do not count.
      - alert: AgoraNoMemberToSpare
        expr: >-
          sum by (group) (agora_replica_writable unless agora_replica_quorum == 0)
          <= max by (group) (agora_replica_quorum)
          and sum by (group) (agora_replica_writable) > 0
          and count by (group) (up{job="agora"} unless agora_replica_quorum == 0) > 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: If one more member of the {{ $labels.group }} group fails, it takes no writes.
          help: docs/operating/troubleshooting.md#too-few-members

      - alert: AgoraNoServer
        expr: >-
          sum by (role) (
            label_replace(
              up{job="agora", group=~"buyer|seller|portals"}, "role", "$1", "process", "(.+)-[0-9]+"
            )
          ) == 0
          unless on () sum(up{job="agora"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: No {{ $labels.role }} process answers.
          help: docs/operating/troubleshooting.md#a-process-that-is-down-or-keeps-restarting

      - alert: AgoraNoPayments
        expr: up{job="agora", group="payment"} == 0 unless on () sum(up{job="agora"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: Nobody can buy. The payment service does not answer.
          help: docs/operating/troubleshooting.md#a-process-that-is-down-or-keeps-restarting

      # An outage shows for 90 s after the last request, so a short one does not fire.
      - alert: AgoraStripeFails
        expr: max(agora_stripe_requests_failing) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Stripe keeps refusing requests, or does not answer. ./agora status says why.
          help: docs/operating/stripe.md#when-stripe-refuses

      - alert: AgoraProcessDown
        expr: up{job="agora"} == 0 unless on () sum(up{job="agora"}) == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.process }} at {{ $labels.instance }} does not answer."
          help: docs/operating/troubleshooting.md#a-process-that-is-down-or-keeps-restarting

      - alert: AgoraProcessRestarts
        expr: changes(agora_process_start_time_seconds{job="agora"}[10m]) >= 3
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.process }} has restarted {{ $value }} times in 10 minutes."
          help: docs/operating/troubleshooting.md#a-process-that-is-down-or-keeps-restarting

      - alert: AgoraNotMonitored
        expr: sum(up{job="agora"}) == 0 or absent(up{job="agora"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Prometheus reaches no process. Does `./agora metrics` run?
          help: docs/operating/monitoring.md#prometheus-and-grafana

      - alert: AgoraRequestsFail
        expr: >-
          sum(rate(agora_http_request_duration_seconds_count{route=~"/v1/.*", status=~"5.."}[2m]))
          / sum(rate(agora_http_request_duration_seconds_count{route=~"/v1/.*"}[2m]))
          > 0.01
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests of buyers and sellers fail."
          help: docs/operating/troubleshooting.md#failing-requests

      # AgoraRequestsFail does not see these refusals: they come before a route is chosen.
      - alert: AgoraRequestsShed
        expr: rate(agora_http_requests_shed_total[1m]) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.process }} is overloaded: it refuses {{ $value | humanize }} requests/s."
          help: docs/operating/monitoring.md#overload

      - alert: AgoraDiskAlmostFull
        expr: agora_replica_disk_free_bytes < 1e9
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.process }} has only {{ $value | humanize1024 }}B left."
          help: docs/operating/troubleshooting.md#a-full-or-failing-disk

      # These five have the same limits as ./agora status. The disks wait for an hour, because a
      # backup or a transfer that is under way takes space for a while.
      - alert: AgoraNoRoomForTransfer
        expr: >-
          agora_replica_disk_free_bytes
          < on (group) group_left () 1.25 * max by (group) (agora_replica_transfer_bytes)
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: >-
            {{ $labels.process }} has {{ $value | humanize }}B free, which will soon be too little to
            catch up by a state transfer. Free or add space; ./agora status says how much.
          help: docs/operating/monitoring.md#disk-space

      # A backup exports all groups at once, and leaves 256 MiB free.
      - alert: AgoraNoRoomForBackup
        expr: >-
          min by (machine) (
            label_replace(agora_replica_disk_free_bytes, "machine", "$1", "instance", "(.+):[0-9]+")
          ) < 1.25 * (2 ^ 28 + sum by (machine) (
            max by (machine, group) (
              label_replace(agora_replica_export_bytes, "machine", "$1", "instance", "(.+):[0-9]+")
            )
          ))
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: >-
            {{ $labels.machine }} has {{ $value | humanize }}B free, which will soon be too little
            for a backup. Free or add space; ./agora status says how much.
          help: docs/operating/monitoring.md#disk-space

      # A replica that is catching up may not know of the last backup.
      - alert: AgoraBackupOld
        expr: min(agora_replica_backup_age_seconds and agora_replica_writable == 1) > 26 * 3600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: There has been no backup for {{ $value | humanizeDuration }}. Run ./agora backup.
          help: docs/operating/backup.md#making-backups

      # A member that has just joined, or that is behind, may report too much. With a
      # BACKUP_CHANGES_SECONDS above 20, raise the limit to three times that.
      - alert: AgoraChangesNotSaved
        expr: max(min by (group) (agora_backup_unsaved_seconds and agora_replica_writable == 1)) > 60
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            A restore now would lose the changes of the last {{ $value | humanizeDuration }}.
            ./agora status says why they do not reach the store.
          help: docs/operating/monitoring.md#what-a-restore-would-lose

      - alert: AgoraCertificateExpires
        expr: agora_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: >-
            A certificate in {{ $labels.setting }} of {{ $labels.process }} has
            {{ $value | humanizeDuration }} left. Renew it, and restart Agora on that machine.
          help: docs/operating/monitoring.md#warnings

      - alert: AgoraBucketFails
        expr: max by (group) (agora_replica_bucket_failing) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            A replica of the {{ $labels.group }} group cannot use the bucket of pictures.
            ./agora status says why.
          help: docs/operating/pictures.md#when-the-bucket-fails

      - alert: AgoraRowsDiffer
        expr: max by (group) (agora_replica_check_differing_members) > 0
        labels: { severity: critical }
        annotations:
          summary: A replica of the {{ $labels.group }} group has diverged from the majority.
          help: docs/operating/troubleshooting.md#diverged-replicas

      - alert: AgoraClockWrong
        expr: abs(agora_replica_group_time_lag_seconds) > 15 and agora_replica_writable == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The clock of {{ $labels.process }} is {{ $value | humanizeDuration }} off."
          help: docs/operating/troubleshooting.md#a-wrong-clock

      - alert: AgoraWrongSecret
        expr: rate(agora_replica_udp_datagrams_refused_total{reason="forged"}[5m]) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.process }} gets datagrams that were made with another secret."
          help: docs/operating/troubleshooting.md#a-wrong-secret

      - alert: AgoraFeedNotDelivered
        expr: >-
          sum by (receiver) (rate(agora_outlet_failures_total[2m])) > 0
          or sum by (receiver) (agora_outlets_paused) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.receiver }} does not take the feed."
          help: docs/operating/troubleshooting.md#an-undelivered-feed

      - alert: AgoraMailNotSent
        expr: max(agora_mail_server_failing) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The mail server takes no mails. They wait for it.
          help: docs/operating/mail.md#when-email-fails
