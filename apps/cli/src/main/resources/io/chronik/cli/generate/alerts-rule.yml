      - alert: %s
        expr: %s
        for: %sm
        labels:
          severity: %s
        annotations:
          summary: %s
          description: %s
          runbook_url: %s
