package io.chronik.cli.apply;

import io.chronik.cli.security.acl.AclSyntax;
import io.chronik.security.acl.AclPolicy;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramMechanism;

/// A [PlannedChange] as the plan shows it. The components are part of the JSON output.
record ListedChange(Action action, String kind, String name, List<String> details) {
    enum Action {
        create,
        alter,
        delete,
        restore
    }

    static ListedChange of(PlannedChange change) {
        return switch (change) {
            case PlannedChange.CreateTopic(var _, NewTopic topic) ->
                new ListedChange(Action.create, "topic", topic.name(), details(topic));
            case PlannedChange.Restore(var _, var topic, var retention) -> {
                Instant deleted = Instant.ofEpochMilli(topic.deletedMs()).truncatedTo(ChronoUnit.SECONDS);
                List<String> details = new ArrayList<>(List.of("from the trash", "deleted at " + deleted));
                retention.forEach((name, value) -> value.ifPresent(text -> details.add(name + " " + text)));
                yield new ListedChange(Action.restore, "topic", topic.topic(), details);
            }
            case PlannedChange.Adopt(var _, String topic, var before, String owner) ->
                new ListedChange(
                        Action.alter, "topic", topic, List.of("owner " + before.orElse("(none)") + " -> " + owner));
            case PlannedChange.Configure(var _, var resource, var before, var values) ->
                settings(AclSyntax.lower(resource.type()), resource.name(), before, values);
            case PlannedChange.AddPartitions(var _, String topic, int before, int count) ->
                new ListedChange(Action.alter, "topic", topic, List.of("partitions " + before + " -> " + count));
            case PlannedChange.Resize(var _, String topic, var before, int replicas, var _) ->
                new ListedChange(
                        Action.alter,
                        "topic",
                        topic,
                        List.of("replicas " + before.map(Object::toString).orElse("(uneven)") + " -> " + replicas));
            case PlannedChange.Trash(var _, String topic, boolean canBeUndone) ->
                new ListedChange(
                        Action.delete,
                        "topic",
                        topic,
                        List.of(canBeUndone ? "undo with `chronik topic restore " + topic + "`" : "cannot be undone"));
            case PlannedChange.ConfigureSubject(var _, String subject, var before, var values) ->
                settings("subject", subject.isEmpty() ? "*" : subject, before, values);
            case PlannedChange.Register(var _, String subject, int version, var _) ->
                new ListedChange(Action.create, "schema", subject, List.of("version " + version));
            case PlannedChange.SetQuota(var _, var owner, var before, var values) ->
                settings("quota", owner.toString(), before, values);
            case PlannedChange.AddAcl(var _, var acl) ->
                new ListedChange(Action.create, "acl", AclPolicy.text(acl), List.of());
            case PlannedChange.RemoveAcl(var _, var acl) ->
                new ListedChange(Action.delete, "acl", AclPolicy.text(acl), List.of());
            case PlannedChange.Members(var _, String group, var users, boolean areAdded) ->
                new ListedChange(
                        Action.alter,
                        "userGroup",
                        group,
                        users.stream()
                                .map(user -> (areAdded ? "add " : "remove ") + user)
                                .toList());
            case PlannedChange.SetPassword(var _, var user, var mechanisms, boolean isNew) ->
                new ListedChange(
                        isNew ? Action.create : Action.alter,
                        "user",
                        user.name(),
                        List.of("set the password for "
                                + mechanisms.stream()
                                        .map(ScramMechanism::mechanismName)
                                        .collect(Collectors.joining(" and "))));
        };
    }

    private static List<String> details(NewTopic topic) {
        List<String> details = new ArrayList<>();
        if (topic.numPartitions() > 0) details.add("partitions " + topic.numPartitions());
        if (topic.replicationFactor() > 0) details.add("replicas " + topic.replicationFactor());
        topic.configs().forEach((name, value) -> {
            if (!OwnSettings.isOfOthers(name)) details.add(name + " " + value);
        });
        return details;
    }

    private static ListedChange settings(
            String kind, String name, Map<String, String> before, Map<String, Optional<String>> values) {
        List<String> details = new ArrayList<>();
        values.forEach((setting, value) -> details.add(
                setting + " " + before.getOrDefault(setting, "(default)") + " -> " + value.orElse("(default)")));
        return new ListedChange(Action.alter, kind, name, details);
    }

    String title() {
        return action + " " + kind + " " + name;
    }

    String text() {
        return title() + (details.isEmpty() ? "" : ": " + String.join(", ", details));
    }
}
