groups:
  - name: one-server
    rules:
      - alert: BackupFailed
        expr: |
          max(floodgate_backup_failed) == 1
            or time() - max(floodgate_backup_timestamp_seconds) > 30 * 3600
            or absent(floodgate_backup_failed)
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: 'the last backup has failed, or is older than 30 hours: run floodgate-server backup to see why'
          runbook: docs/operate/one-server.md#backups
