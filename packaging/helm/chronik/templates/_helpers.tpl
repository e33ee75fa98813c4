{{- define "chronik.name" -}}
{{- if .Values.fullnameOverride -}}
{{ .Values.fullnameOverride }}
{{- else if contains "chronik" .Release.Name -}}
{{ .Release.Name }}
{{- else -}}
{{ .Release.Name }}-chronik
{{- end -}}
{{- end -}}

{{- define "chronik.selector" -}}
app.kubernetes.io/name: chronik
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "chronik.labels" -}}
{{ include "chronik.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{/* The host name of the bootstrap service. */}}
{{- define "chronik.host" -}}
{{ include "chronik.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* What follows a pod's name in its host name. */}}
{{- define "chronik.podDomain" -}}
{{ include "chronik.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* At most three, so that scaling further does not change the pods. */}}
{{- define "chronik.initialVoters" -}}
{{- $voters := list -}}
{{- range $id := until (int (min .Values.replicas 3)) -}}
{{- $voters = append $voters (printf "%d@%s-%d.%s:9093" $id (include "chronik.name" $) $id (include "chronik.podDomain" $)) -}}
{{- end -}}
{{ join " " $voters }}
{{- end -}}

{{- define "chronik.protocol" -}}
{{ if .Values.auth.secretName }}SASL_SSL{{ else if .Values.tls.secretName }}SSL{{ else }}PLAINTEXT{{ end }}
{{- end -}}

{{- define "chronik.httpScheme" -}}
{{ if .Values.tls.secretName }}https{{ else }}http{{ end }}
{{- end -}}
