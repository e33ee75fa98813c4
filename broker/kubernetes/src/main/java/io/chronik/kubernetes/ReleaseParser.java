package io.chronik.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.chronik.metadata.config.ListValue;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reads a [Release] from Kubernetes' objects. Pure.
final class ReleaseParser {
    static final String HOLD_LABEL = "chronik/hold";

    private ReleaseParser() {}

    /// Empty while the StatefulSet is being deleted, or its status is that of an earlier specification.
    static Optional<Release> parse(JsonNode set, JsonNode podList, JsonNode configMap, Instant now) {
        if (isDeleted(set)
                || set.at("/status/observedGeneration").asLong()
                        != set.at("/metadata/generation").asLong()) return Optional.empty();
        String name = set.at("/metadata/name").asText();
        NavigableMap<Integer, Pod> pods = new TreeMap<>();
        for (JsonNode pod : podList.path("items")) {
            // A copy for debugging can have the same labels.
            if (!pod.at("/metadata/ownerReferences").findValues("uid").contains(set.at("/metadata/uid"))) continue;
            int id = Integer.parseInt(pod.at("/metadata/name").asText().substring(name.length() + 1));
            JsonNode labels = pod.at("/metadata/labels");
            boolean isOutdated =
                    id >= set.at("/spec/updateStrategy/rollingUpdate/partition").asInt()
                            && !labels.path("controller-revision-hash").equals(set.at("/status/updateRevision"));
            Pod.State state =
                    state(pod, now.minusSeconds(set.at("/spec/minReadySeconds").asLong()));
            pods.put(id, new Pod(id, pod.at("/metadata/uid").asText(), state, isOutdated, hold(labels)));
        }
        JsonNode data = configMap.path("data");
        Set<Integer> drains = ListValue.elements(data.path("draining").asText()).stream()
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
        return Optional.of(new Release(
                name,
                set.required("spec").required("replicas").asInt(),
                pods,
                data.path("restartUnreplicated").asBoolean(),
                drains,
                data.path("status").asText()));
    }

    private static Pod.Hold hold(JsonNode labels) {
        if (!labels.has(HOLD_LABEL)) return Pod.Hold.NONE;
        return labels.path(HOLD_LABEL).asText().equals("scaling") ? Pod.Hold.SCALING : Pod.Hold.NEEDED;
    }

    private static Pod.State state(JsonNode pod, Instant readyBy) {
        if (isDeleted(pod)) return Pod.State.TERMINATING;
        JsonNode ready = find(pod.at("/status/conditions"), "type", "Ready");
        if (ready.path("status").asText().equals("True"))
            return Instant.parse(ready.path("lastTransitionTime").asText()).isAfter(readyBy)
                    ? Pod.State.READY
                    : Pod.State.AVAILABLE;
        return find(pod.at("/status/containerStatuses"), "name", "chronik")
                        .path("state")
                        .has("running")
                ? Pod.State.UNREADY
                : Pod.State.DOWN;
    }

    private static JsonNode find(JsonNode list, String field, String value) {
        for (JsonNode each : list) if (each.path(field).asText().equals(value)) return each;
        return MissingNode.getInstance();
    }

    private static boolean isDeleted(JsonNode object) {
        return object.path("metadata").has("deletionTimestamp");
    }
}
