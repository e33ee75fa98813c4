package io.chronik.host.config.validation;

import io.chronik.host.config.NodeSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Checks the settings of a streams group that have only one bound, or none. The group coordinator would change or
/// reject such a value after it was stored.
final class StreamsConfigValidator {
    private StreamsConfigValidator() {}

    /// Why a group cannot set `name` to `value`, which is valid by itself.
    static Optional<String> problem(String name, String value, NodeSettings node) {
        return switch (name) {
            case "streams.num.standby.replicas" -> above(name, value, "group.streams.max.standby.replicas", node);
            case "streams.num.warmup.replicas" -> above(name, value, "group.streams.max.warmup.replicas", node);
            case "streams.task.offset.interval.ms" ->
                below(name, value, "group.streams.min.task.offset.interval.ms", node);
            case "streams.assignor.name" -> unknownAssignor(name, value.strip(), node.list("group.streams.assignors"));
            case "streams.rack.aware.assignment.tags" -> repeatedTag(name, value);
            default -> Optional.empty();
        };
    }

    private static Optional<String> above(String name, String value, String bound, NodeSettings node) {
        return Long.parseLong(value.strip()) > node.number(bound)
                ? Optional.of(name + " must be less than or equal to " + bound)
                : Optional.empty();
    }

    private static Optional<String> below(String name, String value, String bound, NodeSettings node) {
        return Long.parseLong(value.strip()) < node.number(bound)
                ? Optional.of(name + " must be greater than or equal to " + bound)
                : Optional.empty();
    }

    /// An assignor that is registered by its class has a name that only the coordinator knows.
    private static Optional<String> unknownAssignor(String name, String value, List<String> registered) {
        return registered.contains(value) || registered.stream().anyMatch(assignor -> assignor.contains("."))
                ? Optional.empty()
                : Optional.of(name + " must be one of group.streams.assignors: " + String.join(", ", registered));
    }

    private static Optional<String> repeatedTag(String name, String value) {
        List<String> tags = Stream.of(value.split(",", -1)).map(String::strip).toList();
        return !value.isBlank() && (tags.contains("") || Set.copyOf(tags).size() < tags.size())
                ? Optional.of(name + " must not have a tag that is empty or repeated")
                : Optional.empty();
    }
}
