{{/* The settings that the chart owns. files/start.sh adds those that differ between the pods. */}}
{{- define "chronik.ownSettings" -}}
{{- $protocol := include "chronik.protocol" . -}}
# A subdirectory, because the volume's root belongs to another user and may have lost+found.
log.dirs=/var/lib/kafka/data/node
listeners=CLIENTS://:9092,CONTROLLER://:9093{{ if .Values.external.enabled }},EXTERNAL://:9094{{ end }}
listener.security.protocol.map=CLIENTS:{{ $protocol }},EXTERNAL:{{ $protocol }},CONTROLLER:{{ if .Values.tls.secretName }}SSL{{ else }}PLAINTEXT{{ end }}
controller.listener.names=CONTROLLER
chronik.http.listener={{ if .Values.tls.secretName }}https://{{ end }}0.0.0.0:8080
{{- if .Values.tls.secretName }}
ssl.keystore.location=/etc/chronik/tls/tls.crt
chronik.ssl.key.location=/etc/chronik/tls/tls.key
ssl.truststore.location=/etc/chronik/tls/ca.crt
{{- end }}
{{- if .Values.tls.internalSecretName }}
listener.name.controller.ssl.keystore.location=/etc/chronik/internal-tls/tls.crt
listener.name.controller.chronik.ssl.key.location=/etc/chronik/internal-tls/tls.key
listener.name.controller.ssl.truststore.location=/etc/chronik/internal-tls/ca.crt
{{- end }}
{{- if .Values.auth.secretName }}
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
config.providers.chart.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
{{- range $listener := ternary (list "clients" "external") (list "clients") .Values.external.enabled }}
listener.name.{{ $listener }}.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="${chart:/tmp:admin-password}";
{{- end }}
{{- end }}
{{- end -}}

{{/* `config`, with the chart's additions to the settings that are lists. */}}
{{- define "chronik.userSettings" -}}
{{- $config := deepCopy .Values.config -}}
{{- $name := include "chronik.name" . -}}
{{- $inNamespace := printf "%s.%s" $name .Release.Namespace -}}
{{- $hosts := list $name $inNamespace (print $inNamespace ".svc") (include "chronik.host" .) (get $config "chronik.http.hosts") -}}
{{- $_ := set $config "chronik.http.hosts" (compact $hosts | join ",") -}}
{{- if .Values.auth.secretName -}}
{{- $_ := set $config "super.users" (list "User:admin" (get $config "super.users") | compact | join ";") -}}
{{- $_ := set $config "config.providers" (list "chart" (get $config "config.providers") | compact | join ",") -}}
{{- end -}}
{{- range $key, $value := $config }}
{{- /* Helm reads numbers as floats, and would print 604800000 as 6.048e+08. */}}
{{ $key }}={{ if kindIs "string" $value }}{{ $value | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}{{ else }}{{ toJson $value }}{{ end }}
{{- end }}
{{- end -}}

{{/* For the `chronik` command in a pod. */}}
{{- define "chronik.clientSettings" -}}
security.protocol={{ include "chronik.protocol" . }}
{{- if .Values.tls.secretName }}
ssl.truststore.type=PEM
ssl.truststore.location=/etc/chronik/tls/ca.crt
{{- end }}
{{- if .Values.auth.secretName }}
config.providers=chart
config.providers.chart.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
sasl.mechanism=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="${chart:/tmp:admin-password}";
{{- end }}
{{- end -}}

{{- define "chronik.files" -}}
server.properties: |
  {{- include "chronik.ownSettings" . | nindent 2 }}
  {{- include "chronik.userSettings" . | trim | nindent 2 }}
client.properties: |
  {{- include "chronik.clientSettings" . | nindent 2 }}
start.sh: |
  {{- .Files.Get "files/start.sh" | trim | nindent 2 }}
{{- end -}}
