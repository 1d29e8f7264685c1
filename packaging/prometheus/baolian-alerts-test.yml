# promtool test rules baolian-alerts-test.yml
rule_files: [baolian-alerts.yml]
evaluation_interval: 1m
tests:
  # A healthy node raises nothing.
  - interval: 1m
    input_series:
      - {series: 'up{job="baolian",instance="a"}', values: '1x120'}
      - {series: 'baolian_ready{instance="a"}', values: '1x120'}
      - {series: 'baolian_stopped{instance="a"}', values: '0x120'}
      - {series: 'baolian_quorum_reachable{instance="a"}', values: '1x120'}
      - {series: 'baolian_validators{instance="a"}', values: '4x120'}
      - {series: 'baolian_validators_reachable{instance="a"}', values: '4x120'}
      - {series: 'baolian_validators_voting{instance="a"}', values: '4x120'}
      - {series: 'baolian_reserve{instance="a"}', values: '1x120'}
      - {series: 'baolian_leader_known{instance="a"}', values: '1x120'}
      - {series: 'baolian_validator{instance="a"}', values: '1x120'}
      - {series: 'baolian_voting{instance="a"}', values: '1x120'}
      - {series: 'baolian_peer_connected{instance="a",peer="B",address="b:1"}', values: '1x120'}
      - {series: 'baolian_view_changes_total{instance="a"}', values: '0x60 1 2 3 4 5x55'}  # a round of restarts
      - {series: 'baolian_clock_error_seconds{instance="a"}', values: '-0.1x120'}
      - {series: 'baolian_accepts_work{instance="a"}', values: '1x120'}
      - {series: 'baolian_disk_free_bytes{instance="a"}', values: '50x120'}
      - {series: 'baolian_disk_size_bytes{instance="a"}', values: '100x120'}
      - {series: 'baolian_disk_free_files{instance="a"}', values: '50x120'}
      - {series: 'baolian_disk_size_files{instance="a"}', values: '100x120'}
      - {series: 'baolian_certificate_expiry_timestamp_seconds{instance="a"}', values: '4000000x120'}
      - {series: 'baolian_refused_total{instance="a",what="transactions"}', values: '5x120'}
      - {series: 'baolian_peer_connected{instance="a",peer="Clinic",address="c:1"}', values: '0x120'}  # off, and not needed
      - {series: 'baolian_peer_needed{instance="a",peer="Clinic",address="c:1"}', values: '0x120'}
      - {series: 'baolian_evaluators{instance="a"}', values: '3x120'}
      - {series: 'baolian_evaluators_answering{instance="a"}', values: '3x120'}
      - {series: 'baolian_pseudonyms_available{instance="a"}', values: '1x120'}
      - {series: 'baolian_warnings{instance="a"}', values: '0x120'}
      - {series: 'baolian_backup_timestamp_seconds{instance="a"}', values: '7200x120'}
      - {series: 'baolian_backup_lacks_key_parts{instance="a"}', values: '0x120'}
    alert_rule_test:
      - {eval_time: 2h, alertname: BaolianNoEvaluators}
      - {eval_time: 2h, alertname: BaolianEvaluatorLost}
      - {eval_time: 2h, alertname: BaolianWarning}
      - {eval_time: 2h, alertname: BaolianBackupInFuture}
      - {eval_time: 2h, alertname: BaolianKeyPartsWithoutBackup}
      - {eval_time: 2h, alertname: BaolianNodeDown}
      - {eval_time: 2h, alertname: BaolianNodeStopped}
      - {eval_time: 2h, alertname: BaolianNoQuorum}
      - {eval_time: 2h, alertname: BaolianNoLeader}
      - {eval_time: 2h, alertname: BaolianNotVoting}
      - {eval_time: 2h, alertname: BaolianNotReady}
      - {eval_time: 2h, alertname: BaolianNoReserve}
      - {eval_time: 2h, alertname: BaolianPeerLost}
      - {eval_time: 75m, alertname: BaolianLeaderChanges}
      - {eval_time: 95m, alertname: BaolianLeaderChanges}
      - {eval_time: 2h, alertname: BaolianClockWrong}
      - {eval_time: 2h, alertname: BaolianDiskFull}
      - {eval_time: 2h, alertname: BaolianDiskLow}
      - {eval_time: 2h, alertname: BaolianCertificateExpires}
      - {eval_time: 2h, alertname: BaolianRefusesTransactions}

  # One of four validators is lost after five minutes, a second one after forty.
  - interval: 1m
    input_series:
      - {series: 'baolian_quorum_reachable{instance="a"}', values: '1x40 0x20'}
      - {series: 'baolian_ready{instance="a"}', values: '1x40 0x20'}
      - {series: 'baolian_stopped{instance="a"}', values: '0x60'}
      - {series: 'baolian_leader_known{instance="a"}', values: '1x60'}
      - {series: 'baolian_validators{instance="a"}', values: '4x60'}
      - {series: 'baolian_reserve{instance="a"}', values: '1x5 0x55'}
      - {series: 'baolian_peer_connected{instance="a",peer="B",address="b:1"}', values: '1x5 0x55'}
      - {series: 'baolian_peer_needed{instance="a",peer="B",address="b:1"}', values: '1x60'}
    alert_rule_test:
      - {eval_time: 10m, alertname: BaolianPeerLost}
      - {eval_time: 10m, alertname: BaolianNoReserve}
      - eval_time: 20m
        alertname: BaolianPeerLost
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, peer: B, address: "b:1"}
            exp_annotations:
              summary: "a does not reach the node of B (b:1)."
              what_to_do: "If other nodes reach it, check the firewall in both directions; otherwise inform that institution."
      - eval_time: 20m
        alertname: BaolianNoReserve
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "If one more validator fails, writes stop, as far as a knows."
              what_to_do: "baolian node doctor names the validators that do not vote. If all vote, the network needs more of them."
      - {eval_time: 40m, alertname: BaolianNoQuorum}
      - eval_time: 45m
        alertname: BaolianNoQuorum
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "Too few validators vote, as far as a knows: writes wait."
              what_to_do: "Run baolian node doctor: it names the validators and the reasons."
      - {eval_time: 55m, alertname: BaolianNotReady}  # the missing quorum says enough

  # Two of two validators: each may be connected, and still none may fail. One of them then needs a new key, and the leader is lost.
  - interval: 1m
    input_series:
      - {series: 'baolian_quorum_reachable{instance="a"}', values: '1x40'}
      - {series: 'baolian_ready{instance="a"}', values: '1x30 0x10'}
      - {series: 'baolian_stopped{instance="a"}', values: '0x40'}
      - {series: 'baolian_validators{instance="a"}', values: '2x40'}
      - {series: 'baolian_reserve{instance="a"}', values: '0x40'}
      - {series: 'baolian_validator{instance="a"}', values: '1x40'}
      - {series: 'baolian_voting{instance="a"}', values: '1x15 0x25'}
      - {series: 'baolian_leader_known{instance="a"}', values: '1x30 0x10'}
      - {series: 'baolian_view_changes_total{instance="a"}', values: '0+1x40'}
    alert_rule_test:
      - eval_time: 12m
        alertname: BaolianNoReserve
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "If one more validator fails, writes stop, as far as a knows."
              what_to_do: "baolian node doctor names the validators that do not vote. If all vote, the network needs more of them."
      - {eval_time: 18m, alertname: BaolianNotVoting}
      - eval_time: 25m
        alertname: BaolianNotVoting
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The votes of the validator a do not count."
              what_to_do: "Run baolian node doctor: it says why, for example a wrong clock or a lost disk."
      - {eval_time: 30m, alertname: BaolianNoLeader}
      - eval_time: 35m
        alertname: BaolianNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "The validators have no leader, as far as a knows: writes wait."
              what_to_do: "Check the connections between the validators: baolian node status at several institutions."
      - eval_time: 38m
        alertname: BaolianLeaderChanges
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The validators have changed their leader again and again for half an hour."
              what_to_do: "Look for overload, a slow disk or bad connections: baolian node status at several institutions."

  # One evaluator is lost after five minutes, a second one after thirty. They are back after fifty, but the node stays not ready.
  - interval: 1m
    input_series:
      - {series: 'baolian_evaluators{instance="a"}', values: '3x70'}
      - {series: 'baolian_evaluators_answering{instance="a"}', values: '3x5 2x24 1x19 3x19'}
      - {series: 'baolian_pseudonyms_available{instance="a"}', values: '1x30 0x19 1x19'}
      - {series: 'baolian_ready{instance="a"}', values: '1x30 0x39'}
      - {series: 'baolian_warnings{instance="a"}', values: '0x5 1x64'}
      - {series: 'baolian_quorum_reachable{instance="a"}', values: '1x70'}
      - {series: 'baolian_leader_known{instance="a"}', values: '1x70'}
      - {series: 'baolian_stopped{instance="a"}', values: '0x70'}
    alert_rule_test:
      - {eval_time: 10m, alertname: BaolianEvaluatorLost}
      - {eval_time: 10m, alertname: BaolianWarning}
      - {eval_time: 25m, alertname: BaolianNoEvaluators}
      - eval_time: 25m
        alertname: BaolianEvaluatorLost
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "If one more evaluator fails, a gets no pseudonyms."
              what_to_do: "baolian node doctor names the missing evaluator; inform that institution."
      - eval_time: 25m
        alertname: BaolianWarning
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The node a has warnings."
              what_to_do: "Run baolian node doctor: it shows each with what to do."
      - eval_time: 33m
        alertname: BaolianNoEvaluators
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "Too few key holders give a pseudonyms: no discharge is reported."
              what_to_do: "Run baolian node doctor: it names the evaluators and the reasons."
      - {eval_time: 48m, alertname: BaolianNotReady}  # the missing evaluators say enough
      - eval_time: 65m
        alertname: BaolianNotReady
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "No claim can be filed at a."
              what_to_do: "Run baolian node doctor."

  # An evaluator's only backup was made under a clock that was 40 days ahead, and before its newest key parts.
  - interval: 1m
    input_series:
      - {series: 'baolian_backup_timestamp_seconds{instance="a"}', values: '3456000x70'}
      - {series: 'baolian_backup_lacks_key_parts{instance="a"}', values: '1x70'}
    alert_rule_test:
      - eval_time: 1m
        alertname: BaolianBackupInFuture
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The newest backup of a has a time in the future."
              what_to_do: "Check the clock of its host, then run baolian backup again."
      - eval_time: 65m
        alertname: BaolianKeyPartsWithoutBackup
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "No backup has the newest keys and key parts of a."
              what_to_do: "Run baolian backup on its host now."

  # A node that never had a backup.
  - interval: 1m
    input_series:
      - {series: 'baolian_backup_timestamp_seconds{instance="a"}', values: '0x1700'}
    alert_rule_test:
      - eval_time: 28h
        alertname: BaolianNoBackup
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The node a has no backup of the last 26 hours."
              what_to_do: "Run systemctl start baolian-backup on its host; journalctl -u baolian-backup says why it fails."

  # One backup, which fails its check after ten minutes, and none after it.
  - interval: 1m
    input_series:
      - {series: 'baolian_backup_timestamp_seconds{instance="a"}', values: '60x1700'}
      - {series: 'baolian_backup_damaged{instance="a"}', values: '0x10 1x10'}
    alert_rule_test:
      - {eval_time: 9m, alertname: BaolianBackupDamaged}
      - eval_time: 15m
        alertname: BaolianBackupDamaged
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The newest backup of a has failed its check."
              what_to_do: "Run baolian backup --full on its host, and check the new backup."
      - {eval_time: 26h, alertname: BaolianNoBackup}
      - eval_time: 28h
        alertname: BaolianNoBackup
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The node a has no backup of the last 26 hours."
              what_to_do: "Run systemctl start baolian-backup on its host; journalctl -u baolian-backup says why it fails."

  # A wrong clock, a disk that fills up, a certificate that ends after 20 days.
  - interval: 1m
    input_series:
      - {series: 'baolian_clock_error_seconds{instance="a"}', values: '-20x30'}
      - {series: 'baolian_accepts_work{instance="a"}', values: '1x10 0x20'}
      - {series: 'baolian_certificate_expiry_timestamp_seconds{instance="a"}', values: '1728000x30'}
    alert_rule_test:
      - {eval_time: 4m, alertname: BaolianClockWrong}
      - eval_time: 10m
        alertname: BaolianClockWrong
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The clock of a differs by 20 s from those of the other nodes."
              what_to_do: "Set it by NTP: chronyc tracking, or timedatectl. No restart is needed."
      - {eval_time: 9m, alertname: BaolianDiskFull}
      - eval_time: 15m
        alertname: BaolianDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "The node a refuses new work, because its disk is almost full."
              what_to_do: "Free some space; the node continues by itself. Without space it ends."
      - eval_time: 1m
        alertname: BaolianCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The certificate of public_api_listen at a expires within 30 days."
              what_to_do: "Install a new one, then send SIGHUP to the node."
