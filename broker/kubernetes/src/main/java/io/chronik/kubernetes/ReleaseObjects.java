package io.chronik.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads and changes the objects of the Helm release. Its methods block.
record ReleaseObjects(KubernetesApi api, String name) {
    Optional<Release> read(Instant now) {
        // The pods come first, so that none is newer than the StatefulSet, and looks surplus or outdated for that.
        JsonNode pods = api.get("pods" + ofRelease());
        return ReleaseParser.parse(api.get("statefulsets/" + name), pods, api.get(configMap()), now);
    }

    void setHold(Pod pod, Pod.Hold hold) {
        Map<String, @Nullable String> labels = new HashMap<>();
        labels.put(
                ReleaseParser.HOLD_LABEL,
                hold == Pod.Hold.NONE ? null : hold.name().toLowerCase(Locale.ROOT));
        api.patch(path(pod), Map.of("metadata", Map.of("uid", pod.uid(), "labels", labels)));
    }

    void delete(Pod pod) {
        api.delete(path(pod), pod.uid());
    }

    void setOwnDrains(Set<Integer> nodes) {
        set("draining", nodes.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    void setStatus(String status) {
        set("status", status);
    }

    void deleteService(int node) {
        String service = name + "-external-" + node;
        JsonNode found = externalServices().get(service);
        if (found != null) api.delete("services/" + service, found.path("uid").asText());
    }

    /// Helm leaves the service of a pod that may have to drain first. With the bootstrap service as its owner, it
    /// still goes when the release or its external access does.
    void adoptServices() {
        Map<String, JsonNode> services = externalServices();
        JsonNode bootstrap = services.get(name + "-external");
        if (bootstrap == null) return;
        Map<String, Object> owner = Map.of(
                "apiVersion", "v1", "kind", "Service", "name", bootstrap.path("name"), "uid", bootstrap.path("uid"));
        services.forEach((service, metadata) -> {
            if (metadata.path("annotations").has("chronik/adopt") && !metadata.has("ownerReferences"))
                api.patch("services/" + service, Map.of("metadata", Map.of("ownerReferences", List.of(owner))));
        });
    }

    /// Their metadata, by name.
    private Map<String, JsonNode> externalServices() {
        Map<String, JsonNode> services = new HashMap<>();
        for (JsonNode service : api.get("services" + ofRelease()).path("items"))
            services.put(service.at("/metadata/name").asText(), service.path("metadata"));
        return services;
    }

    private void set(String key, String value) {
        api.patch(configMap(), Map.of("data", Map.of(key, value)));
    }

    private String ofRelease() {
        return "?labelSelector=chronik/guarded%3D" + name;
    }

    private String configMap() {
        return "configmaps/" + name + "-rollout";
    }

    private String path(Pod pod) {
        return "pods/" + name + "-" + pod.id();
    }
}
