{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "chronik.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "chronik.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "chronik.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 9093
      from:
        - podSelector:
            matchLabels:
              {{- include "chronik.selector" . | nindent 14 }}
    - ports:
        - port: 9092
        - port: 8080
        {{- range $name, $port := include "chronik.morePorts" . | fromYaml }}
        - port: {{ $port }}
        {{- end }}
        {{- if .Values.external.enabled }}
        - port: 9094
        {{- end }}
{{- end }}
