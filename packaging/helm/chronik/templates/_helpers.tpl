{{- define "chronik.name" -}}
{{- if .Values.fullnameOverride -}}
{{ .Values.fullnameOverride }}
{{- else if contains (.Values.nameOverride | default "chronik") .Release.Name -}}
{{ .Release.Name }}
{{- else -}}
{{ .Release.Name }}-{{ .Values.nameOverride | default "chronik" }}
{{- end -}}
{{- end -}}

{{- define "chronik.selector" -}}
app.kubernetes.io/name: {{ .Values.nameOverride | default "chronik" | quote }}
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

{{/* The pods that bootstrap the cluster. */}}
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

{{/* Whether the nodes decide when a pod stops. `--reuse-values` from an earlier chart leaves `safety` out. */}}
{{- define "chronik.isGuarded" -}}
{{ if dig "enabled" true (.Values.safety | default dict) }}true{{ end }}
{{- end -}}

{{- define "chronik.hasPolicy" -}}
{{- $isWanted := and (include "chronik.isGuarded" .) (dig "admissionPolicy" true (.Values.safety | default dict)) -}}
{{ if and $isWanted (semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version) }}true{{ end }}
{{- end -}}

{{/* The ports that settings open besides the chart's own, and `extraPorts`, as a map from name to number. */}}
{{- define "chronik.morePorts" -}}
{{- $settings := deepCopy .Values.config -}}
{{- range .Values.extraEnv -}}
{{- if and (hasPrefix "KAFKA_" .name) .value -}}
{{- $_ := set $settings (.name | trimPrefix "KAFKA_" | trimPrefix "CFG_" | lower | replace "_" ".") .value -}}
{{- end -}}
{{- end -}}
{{- $ports := dict -}}
{{- range $key, $value := omit $settings "chronik.http.listener" "chronik.internal.listener" -}}
{{- $address := toString $value | trim -}}
{{- $port := regexFind "(^|:)[0-9]+$" $address | trimPrefix ":" | atoi -}}
{{- if and (regexMatch `^chronik\..+\.listener$` $key) $port (not (regexMatch `(^|//)(127\.|localhost:|\[::1\])` $address)) -}}
{{- $_ := set $ports (splitList "." $key | initial | last) $port -}}
{{- end -}}
{{- end -}}
{{ merge $ports (.Values.extraPorts | default dict) | toYaml }}
{{- end -}}
