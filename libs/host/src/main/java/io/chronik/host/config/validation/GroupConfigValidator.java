package io.chronik.host.config.validation;

import io.chronik.host.config.NodeSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Checks group timeouts against the node's bounds (`group.consumer.min.session.timeout.ms` and so on), and that
/// each heartbeat interval is shorter than its session timeout. The group coordinator does not start otherwise.
public final class GroupConfigValidator {
    private static final List<String> BOUNDED = List.of(
            "consumer.session.timeout.ms",
            "consumer.heartbeat.interval.ms",
            "consumer.assignment.interval.ms",
            "share.session.timeout.ms",
            "share.heartbeat.interval.ms",
            "share.assignment.interval.ms",
            "share.record.lock.duration.ms",
            "share.delivery.count.limit",
            "share.partition.max.record.locks",
            "streams.session.timeout.ms",
            "streams.heartbeat.interval.ms",
            "streams.assignment.interval.ms");
    private static final List<String> KINDS = List.of("consumer", "share", "streams");

    private static final String PROTOCOLS = "group.coordinator.rebalance.protocols";

    private GroupConfigValidator() {}

    /// Checks the node's static settings.
    public static void check(NodeSettings node, List<String> problems) {
        for (String name : BOUNDED) {
            if (node.number(bound(name, "min")) > node.number(bound(name, "max")))
                problems.add(bound(name, "min") + " is larger than " + bound(name, "max") + "; swap them");
            else
                outside(name, node.number("group." + name), node)
                        .ifPresent(wrong -> problems.add("group." + name + " " + wrong));
        }
        for (String kind : KINDS) {
            String heartbeat = "group." + kind + ".heartbeat.interval.ms";
            String session = "group." + kind + ".session.timeout.ms";
            if (node.number(heartbeat) >= node.number(session))
                problems.add(heartbeat + " must be less than " + session + "; lower it");
        }
        if (!node.list(PROTOCOLS).contains("classic")) problems.add(PROTOCOLS + " must include classic; add it");
        if (node.number("group.min.session.timeout.ms") > node.number("group.max.session.timeout.ms"))
            problems.add("group.min.session.timeout.ms is larger than group.max.session.timeout.ms; swap them");
    }

    /// Why the node setting `name` cannot be changed to `value` at run time. Both have been validated by
    /// themselves.
    static Optional<String> problemOfNode(String name, String value, NodeSettings node) {
        String bounded = name.startsWith("group.") ? name.substring("group.".length()) : "";
        if (!BOUNDED.contains(bounded)) return Optional.empty();
        return outside(bounded, Long.parseLong(value.strip()), node).map(wrong -> name + " " + wrong);
    }

    /// Why a group cannot have the configs named in `own`. `value` returns the values that would then be in effect.
    /// Only the group's own configs are checked against the bounds, because this change cannot fix inherited ones.
    static Optional<String> problem(Set<String> own, Function<String, String> value, NodeSettings node) {
        for (String name : BOUNDED) {
            if (!own.contains(name)) continue;
            Optional<String> wrong =
                    outside(name, Long.parseLong(value.apply(name).strip()), node);
            if (wrong.isPresent()) return Optional.of(name + " " + wrong.get());
        }
        for (String name : own) {
            Optional<String> wrong = name.startsWith("streams.")
                    ? StreamsConfigValidator.problem(name, value.apply(name), node)
                    : Optional.empty();
            if (wrong.isPresent()) return wrong;
        }
        for (String kind : KINDS) {
            long heartbeat =
                    Long.parseLong(value.apply(kind + ".heartbeat.interval.ms").strip());
            if (heartbeat
                    >= Long.parseLong(value.apply(kind + ".session.timeout.ms").strip()))
                return Optional.of(kind + ".heartbeat.interval.ms must be less than " + kind + ".session.timeout.ms");
        }
        return Optional.empty();
    }

    private static Optional<String> outside(String name, long value, NodeSettings node) {
        if (value < node.number(bound(name, "min")))
            return Optional.of("must be greater than or equal to " + bound(name, "min"));
        if (value > node.number(bound(name, "max")))
            return Optional.of("must be less than or equal to " + bound(name, "max"));
        return Optional.empty();
    }

    /// `consumer.session.timeout.ms` is bounded by `group.consumer.min.session.timeout.ms`.
    private static String bound(String name, String which) {
        int dot = name.indexOf('.');
        return "group." + name.substring(0, dot) + "." + which + name.substring(dot);
    }
}
