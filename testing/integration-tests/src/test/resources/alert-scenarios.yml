# For `promtool test rules`. A namespace is a cluster, and each check lists all alerts that fire.
rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - name: two of three pods vanish, beside a healthy cluster
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'up{job="chronik",namespace="a",instance="2"}', values: '1 1 stale'}
      - {series: 'up{job="chronik",namespace="a",instance="3"}', values: '1 1 stale'}
      - {series: 'chronik_quorum_connected{job="chronik",namespace="a",instance="1"}', values: '1 1 0+0x6 1'}
      - {series: 'chronik_quorum_connected{job="chronik",namespace="a",instance="2"}', values: '1 1 stale'}
      - {series: 'up{job="chronik",namespace="b",instance="1"}', values: '1+0x30'}
      - {series: 'chronik_quorum_connected{job="chronik",namespace="b",instance="1"}', values: '1+0x30'}
    promql_expr_test:
      - eval_time: 2m
        expr: &firing count by (alertname, namespace) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 3m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikNoQuorum",namespace="a"}', value: 1}
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikNoQuorum",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikNodeCutOff",namespace="a"}', value: 1}
      - eval_time: 9m
        expr: *firing
        exp_samples: []

  - name: all pods vanish, beside a healthy cluster
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1 1 stale'}
      - {series: 'up{job="chronik",namespace="b",instance="1"}', values: '1+0x60'}
    promql_expr_test:
      - eval_time: 3m
        expr: *firing
        exp_samples: []
      - eval_time: 4m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikClusterDown",namespace="a"}', value: 1}
      - eval_time: 60m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikClusterDown",namespace="a"}', value: 1}

  - name: every scrape fails
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '0+0x5 1'}
    promql_expr_test:
      - eval_time: 2m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikClusterDown",namespace="a"}', value: 1}
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikClusterDown",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikNodeDown",namespace="a"}', value: 1}
      - eval_time: 6m
        expr: *firing
        exp_samples: []

  - name: the selector matches nothing
    interval: 1m
    input_series: []
    promql_expr_test:
      - eval_time: 2m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikClusterDown"}', value: 1}

  - name: a rolling restart without a pause, in which each node is away for three minutes
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'up{job="chronik",namespace="a",instance="2"}', values: '0+0x3 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="1",kind="fenced",node_id="2"}', values: '1+0x3 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="1",kind="under_replicated",node_id="2"}', values: '9+0x3 stale'}
      - {series: 'up{job="chronik",namespace="a",instance="3"}', values: '_x4 0+0x3 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="1",kind="fenced",node_id="3"}', values: '_x4 1+0x3 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="1",kind="under_replicated",node_id="3"}', values: '_x4 9+0x3 stale'}
      - {series: 'up{job="chronik",namespace="a",instance="4"}', values: '_x8 0+0x3 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="1",kind="fenced",node_id="4"}', values: '_x8 1+0x3 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="1",kind="under_replicated",node_id="4"}', values: '_x8 9+0x3 stale'}
    promql_expr_test:
      - eval_time: 5m
        expr: *firing
        exp_samples: []
      - eval_time: 9m
        expr: *firing
        exp_samples: []
      - eval_time: 11m
        expr: *firing
        exp_samples: []
      - eval_time: 13m
        expr: *firing
        exp_samples: []

  - name: a pod stays away while the node that reports it changes
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="1",kind="fenced",node_id="3"}', values: '1 1 1 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="2",kind="fenced",node_id="3"}', values: '_x4 1+0x6 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="1",kind="under_replicated",node_id="3"}', values: '1 1 1 stale'}
      - {series: 'chronik_cluster_node_faults{job="chronik",namespace="a",instance="2",kind="under_replicated",node_id="3"}', values: '_x4 1+0x6 stale'}
    promql_expr_test:
      - eval_time: 4m
        expr: *firing
        exp_samples: []
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikNodeFenced",namespace="a"}', value: 1}
      - eval_time: 10m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikNodeFenced",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikUnderReplicated",namespace="a"}', value: 1}
      - eval_time: 12m
        expr: *firing
        exp_samples: []

  - name: a finding moves with the controller
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'chronik_health_findings{job="chronik",namespace="a",instance="1",kind="backup"}', values: '1 1 1 0+0x9'}
      - {series: 'chronik_health_findings{job="chronik",namespace="a",instance="2",kind="backup"}', values: '0 0 0 0 1 1 0 0'}
    promql_expr_test:
      - eval_time: 4m
        expr: *firing
        exp_samples: []
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikBackupProblem",namespace="a"}', value: 1}
      - eval_time: 7m
        expr: *firing
        exp_samples: []

  - name: an impaired node that the controller reports too has one alert
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'chronik_health_findings{job="chronik",namespace="a",instance="1",kind="impairment"}', values: '1+0x5'}
      - {series: 'chronik_node_impaired{job="chronik",namespace="a",instance="2",cause="disk_slow"}', values: '1+0x5'}
    promql_expr_test:
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikNodeImpaired",namespace="a"}', value: 1}

  - name: a failover is no outage
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'chronik_cluster_faults{job="chronik",namespace="a",instance="1",kind="offline"}', values: '0 5 0 5 5 0'}
      - {series: 'chronik_cluster_faults{job="chronik",namespace="a",instance="2",kind="offline"}', values: '0 5 0 5 5 0'}
    promql_expr_test:
      - eval_time: 2m
        expr: *firing
        exp_samples: []
      - eval_time: 4m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikPartitionsOffline",namespace="a"}', value: 1}
      - eval_time: 5m
        expr: *firing
        exp_samples: []

  - name: a disk fills
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'chronik_disk_size_bytes{job="chronik",namespace="a",instance="1"}', values: '100+0x9'}
      - {series: 'chronik_disk_free_bytes{job="chronik",namespace="a",instance="1"}', values: '10 9+0x5 3 3 50'}
    promql_expr_test:
      - eval_time: 5m
        expr: *firing
        exp_samples: []
      - eval_time: 6m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikDiskLow",namespace="a"}', value: 1}
      - eval_time: 8m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikDiskLow",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikDiskFull",namespace="a"}', value: 1}
      - eval_time: 9m
        expr: *firing
        exp_samples: []

  - name: a disk will be full within a day
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'chronik_disk_full_in_seconds{job="chronik",namespace="a",instance="1"}', values: '86460-60x9 stale'}
    promql_expr_test:
      - eval_time: 6m
        expr: *firing
        exp_samples: []
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikDiskFillingUp",namespace="a"}', value: 1}
      - eval_time: 10m
        expr: *firing
        exp_samples: []

  - name: the other metrics
    interval: 1m
    input_series:
      - {series: 'up{job="chronik",namespace="a",instance="1"}', values: '1+0x30'}
      - {series: 'kafka_server_replicamanager_offlinereplicacount{job="chronik",namespace="a",instance="1"}', values: '1+0x20'}
      - {series: 'kafka_server_replicamanager_isrshrinks_total{job="chronik",namespace="a",instance="1"}', values: '0+1x20'}
      - {series: 'kafka_server_replicamanager_partitionswithlatetransactionscount{job="chronik",namespace="a",instance="1"}', values: '1+0x20'}
      - {series: 'chronik_memory_rejections_total{job="chronik",namespace="a",instance="1"}', values: '0+0x9 1+0x10'}
      - {series: 'chronik_share_unavailable_partitions{job="chronik",namespace="a",instance="1"}', values: '1+0x20'}
      - {series: 'chronik_share_outcomes_total{job="chronik",namespace="a",instance="1",outcome="removed_by_retention"}', values: '0+0x9 1+0x10'}
      - {series: 'chronik_metrics_omitted{job="chronik",namespace="a",instance="1",kind="topics"}', values: '1+0x20'}
    promql_expr_test:
      - eval_time: 4m
        expr: *firing
        exp_samples: []
      - eval_time: 16m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="ChronikReplicasOffline",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikIsrUnstable",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikTransactionHanging",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikMemoryRejections",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikQueueUnavailable",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikQueueRecordsExpired",namespace="a"}', value: 1}
          - {labels: '{alertname="ChronikMetricsOmitted",namespace="a"}', value: 1}
