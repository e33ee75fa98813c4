{{/* Most of these are the input of files/start.sh. */}}
{{- define "chronik.environment" -}}
- name: POD_NAME
  valueFrom:
    fieldRef: {fieldPath: metadata.name}
- name: POD_DOMAIN
  value: {{ include "chronik.podDomain" . }}
{{- if include "chronik.isGuarded" . }}
- name: CHRONIK_STATEFULSET
  value: {{ include "chronik.name" . | quote }}
{{- end }}
{{- if .Values.rack.fromZone }}
- name: POD_ZONE
  valueFrom:
    fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
{{- end }}
{{- with .Values.external }}
{{- if .enabled }}
- name: EXTERNAL_HOSTS
  {{- if or .host .hosts }}
  value: {{ .host | default (join " " .hosts) | quote }}
  {{- else }}
  valueFrom:
    fieldRef: {fieldPath: status.hostIP}
  {{- end }}
{{- if eq .type "NodePort" }}
- name: FIRST_NODE_PORT
  value: {{ add .nodePort 1 | quote }}
{{- else }}
- name: EXTERNAL_PORT
  value: {{ int .port | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.jvmOptions }}
- name: NODE_JVM_OPTIONS
  value: {{ quote . }}
{{- end }}
{{- with .Values.heapOptions }}
- name: CHRONIK_HEAP_OPTS
  value: {{ quote . }}
{{- end }}
- name: CHRONIK_BOOTSTRAP
  value: $(POD_NAME).$(POD_DOMAIN):9092
- name: CHRONIK_COMMAND_CONFIG
  value: /mnt/shared/config/client.properties
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "chronik.scheduling" -}}
{{- $ownPods := dict "matchLabels" (include "chronik.selector" . | fromYaml) -}}
{{- $perMachine := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $ownPods -}}
{{- if or .Values.nodeAffinity (ne .Values.antiAffinity "none") }}
affinity:
  {{- with .Values.nodeAffinity }}
  nodeAffinity:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- if eq .Values.antiAffinity "required" }}
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      {{- toYaml (list $perMachine) | nindent 6 }}
  {{- else if eq .Values.antiAffinity "preferred" }}
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      {{- toYaml (list (dict "weight" 100 "podAffinityTerm" $perMachine)) | nindent 6 }}
  {{- end }}
{{- end }}
{{- if .Values.rack.fromZone }}
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
    labelSelector:
      {{- toYaml $ownPods | nindent 6 }}
{{- end }}
{{- range $field, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ toYaml (dict $field $value) }}
{{- end }}
{{- end }}
{{- end -}}
