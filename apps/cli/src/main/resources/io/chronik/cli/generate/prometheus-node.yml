      - targets: [%1$s]
        labels:
          namespace: chronik
          strimzi_io_cluster: chronik
          strimzi_io_name: chronik-kafka
          kubernetes_pod_name: chronik-kafka-%2$s
          statefulset_kubernetes_io_pod_name: chronik-kafka-%2$s
