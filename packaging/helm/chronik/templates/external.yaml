{{- $external := .Values.external }}
{{- if $external.enabled }}
{{- /* -1 stands for the bootstrap service. */}}
{{- range $id := untilStep -1 (int .Values.replicas) 1 }}
{{- $isBootstrap := lt $id 0 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "chronik.name" $ }}-external{{ if not $isBootstrap }}-{{ $id }}{{ end }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "chronik.labels" $ | nindent 4 }}
  {{- with ternary $external.bootstrapAnnotations $external.annotations $isBootstrap }}
  annotations:
    {{- range $key, $value := . }}
    {{ quote $key }}: {{ $value | replace "{id}" (toString $id) | quote }}
    {{- end }}
  {{- end }}
spec:
  type: {{ $external.type }}
  {{- with $external.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  {{- if not $isBootstrap }}
  # A node leads partitions before it has caught up with all others.
  publishNotReadyAddresses: true
  {{- end }}
  selector:
    {{- include "chronik.selector" $ | nindent 4 }}
    {{- if not $isBootstrap }}
    statefulset.kubernetes.io/pod-name: {{ include "chronik.name" $ }}-{{ $id }}
    {{- end }}
  ports:
    - name: external
      port: {{ int $external.port }}
      targetPort: external
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add $external.nodePort 1 $id }}
      {{- end }}
{{- end }}
{{- end }}
