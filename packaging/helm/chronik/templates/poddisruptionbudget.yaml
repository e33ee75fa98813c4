{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "chronik.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "chronik.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "chronik.selector" . | nindent 6 }}
{{- if include "chronik.isGuarded" . }}
    matchExpressions:
      - {key: chronik/hold, operator: NotIn, values: [needed]}
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "chronik.name" . }}-held
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "chronik.labels" . | nindent 4 }}
spec:
  # The nodes label the pods that the cluster cannot do without. During a scale-down there are more pods than a budget
  # expects, so the label `scaling` puts them under both budgets, and Kubernetes evicts no such pod.
  maxUnavailable: 0
  selector:
    matchLabels:
      {{- include "chronik.selector" . | nindent 6 }}
    matchExpressions:
      - {key: chronik/hold, operator: Exists}
{{- end }}
{{- end }}
