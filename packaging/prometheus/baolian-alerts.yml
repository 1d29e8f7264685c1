# Alert rules for baolian nodes. Add this file to rule_files of Prometheus, and scrape each node
# with the job name "baolian" (docs/operate/monitor.md, Monitoring).
#
# severity: critical = act now, warning = act today.
groups:
  - name: baolian
    rules:
      - alert: BaolianNodeDown
        expr: up{job="baolian"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} does not answer."
          what_to_do: "Check on its host: systemctl status baoliand; journalctl -u baoliand."

      - alert: BaolianNodeStopped
        expr: baolian_stopped == 1
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} has stopped voting for good."
          what_to_do: "Keep its data directory and see its log; docs/spec/troubleshooting.md."

      - alert: BaolianNoQuorum
        expr: baolian_quorum_reachable == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Too few validators vote, as far as {{ $labels.instance }} knows: writes wait."
          what_to_do: "Run baolian node doctor: it names the validators and the reasons."

      - alert: BaolianNoLeader
        expr: baolian_leader_known == 0 and baolian_quorum_reachable == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The validators have no leader, as far as {{ $labels.instance }} knows: writes wait."
          what_to_do: "Check the connections between the validators: baolian node status at several institutions."

      - alert: BaolianNoEvaluators
        expr: baolian_pseudonyms_available == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Too few key holders give {{ $labels.instance }} pseudonyms: no discharge is reported."
          what_to_do: "Run baolian node doctor: it names the evaluators and the reasons."

      - alert: BaolianEvaluatorLost
        expr: baolian_evaluators_answering < baolian_evaluators and baolian_pseudonyms_available == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "If one more evaluator fails, {{ $labels.instance }} gets no pseudonyms."
          what_to_do: "baolian node doctor names the missing evaluator; inform that institution."

      - alert: BaolianNotVoting
        expr: baolian_validator == 1 and baolian_voting == 0 and baolian_leader_known == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The votes of the validator {{ $labels.instance }} do not count."
          what_to_do: "Run baolian node doctor: it says why, for example a wrong clock or a lost disk."

      - alert: BaolianNotReady
        expr: baolian_ready == 0 and baolian_quorum_reachable == 1 and baolian_leader_known == 1 and baolian_stopped == 0 unless baolian_pseudonyms_available == 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "No claim can be filed at {{ $labels.instance }}."
          what_to_do: "Run baolian node doctor."

      - alert: BaolianWarning
        expr: baolian_warnings > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The node {{ $labels.instance }} has warnings."
          what_to_do: "Run baolian node doctor: it shows each with what to do."

      - alert: BaolianNoReserve
        expr: baolian_reserve == 0 and baolian_validators > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "If one more validator fails, writes stop, as far as {{ $labels.instance }} knows."
          what_to_do: "baolian node doctor names the validators that do not vote. If all vote, the network needs more of them."

      - alert: BaolianPeerLost
        expr: baolian_peer_connected == 0 unless baolian_peer_needed == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not reach the node of {{ $labels.peer }} ({{ $labels.address }})."
          what_to_do: "If other nodes reach it, check the firewall in both directions; otherwise inform that institution."

      - alert: BaolianLeaderChanges
        expr: increase(baolian_view_changes_total[15m]) > 2
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The validators have changed their leader again and again for half an hour."
          what_to_do: "Look for overload, a slow disk or bad connections: baolian node status at several institutions."

      - alert: BaolianClockWrong
        expr: abs(baolian_clock_error_seconds) > 0.2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs by {{ $value }} s from those of the other nodes."
          what_to_do: "Set it by NTP: chronyc tracking, or timedatectl. No restart is needed."

      - alert: BaolianDiskFull
        expr: baolian_accepts_work == 0
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.instance }} refuses new work, because its disk is almost full."
          what_to_do: "Free some space; the node continues by itself. Without space it ends."

      - alert: BaolianDiskLow
        expr: baolian_disk_free_bytes / baolian_disk_size_bytes < 0.2 or baolian_disk_free_files / baolian_disk_size_files < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has less than 20 % of free space or file entries (df, df -i)."
          what_to_do: "Free some space or enlarge the disk."

      - alert: BaolianNoBackup
        expr: time() - baolian_backup_timestamp_seconds > 26 * 3600
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The node {{ $labels.instance }} has no backup of the last 26 hours."
          what_to_do: "Run systemctl start baolian-backup on its host; journalctl -u baolian-backup says why it fails."

      - alert: BaolianBackupInFuture
        expr: baolian_backup_timestamp_seconds - time() > 300
        labels: {severity: warning}
        annotations:
          summary: "The newest backup of {{ $labels.instance }} has a time in the future."
          what_to_do: "Check the clock of its host, then run baolian backup again."

      - alert: BaolianKeyPartsWithoutBackup
        expr: baolian_backup_lacks_key_parts == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "No backup has the newest keys and key parts of {{ $labels.instance }}."
          what_to_do: "Run baolian backup on its host now."

      - alert: BaolianBackupDamaged
        expr: baolian_backup_damaged == 1
        labels: {severity: warning}
        annotations:
          summary: "The newest backup of {{ $labels.instance }} has failed its check."
          what_to_do: "Run baolian backup --full on its host, and check the new backup."

      - alert: BaolianCertificateExpires
        expr: baolian_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of public_api_listen at {{ $labels.instance }} expires within 30 days."
          what_to_do: "Install a new one, then send SIGHUP to the node."

      - alert: BaolianRefusesTransactions
        expr: increase(baolian_refused_total{what="transactions"}[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The node {{ $labels.instance }} has no room for transactions of other nodes."
          what_to_do: "It is overloaded: docs/operate/monitor.md, Speed."
