package io.chronik.cli.apply;

import static java.util.Objects.requireNonNull;

import io.chronik.cli.apply.file.DeclaredState.GroupEntry;
import io.chronik.cli.apply.file.DeclaredState.QuotaEntry;
import io.chronik.cli.apply.file.DeclaredState.TopicEntry;
import io.chronik.cli.apply.file.Place;
import io.chronik.cli.security.acl.AclSyntax;
import io.chronik.cli.security.quota.QuotaOwner;
import io.chronik.metadata.config.ApplyOwner;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Costs;
import io.chronik.protocol.cost.SettingLoss;
import io.chronik.protocol.trash.TrashResponse.TrashEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// Plans the changes of topics, of the settings of groups, and of quotas. Pure.
///
/// @param resetsUnlisted whether a setting that an entry does not list is reset, and not only reported
record ResourcePlanner(Plan plan, boolean resetsUnlisted) {
    private static final Place PRUNE = new Place(Risk.PRUNE, 0);

    /// The settings of a topic in the trash are unknown, so its entry is planned again once it is restored.
    ///
    /// @param hasCosts whether the nodes can tell what the settings of a restore delete
    void topics(
            List<TopicEntry> wanted,
            Map<String, TopicState> existing,
            Map<String, TrashEntry> trashed,
            Function<TopicEntry, Optional<String>> owners,
            boolean hasCosts) {
        List<PlannedChange> restored = new ArrayList<>();
        List<PlannedChange> created = new ArrayList<>();
        List<PlannedChange> configured = new ArrayList<>();
        List<PlannedChange> grown = new ArrayList<>();
        List<PlannedChange> resized = new ArrayList<>();
        for (TopicEntry topic : wanted) {
            Place place = topic.place();
            String name = topic.name();
            TopicState now = existing.get(name);
            PlannedChange.Configure configure = configure(
                    place,
                    new ConfigResource(ConfigResource.Type.TOPIC, name),
                    now == null ? Map.of() : now.configs(),
                    topic.configs());
            TrashEntry deleted = trashed.get(name);
            if (now == null && deleted != null) {
                Map<String, Optional<String>> retention = new TreeMap<>();
                if (resetsUnlisted) SettingLoss.RETAINING.forEach(setting -> retention.put(setting, Optional.empty()));
                retention.putAll(topic.configs());
                retention.keySet().retainAll(SettingLoss.RETAINING);
                if (!hasCosts) retention.values().removeIf(value -> !value.equals(Optional.of("-1")));
                restored.add(new PlannedChange.Restore(place, deleted, retention));
                if (topic.partitions().orElse(0) > deleted.partitions() && deleted.sizeBytes() > 0)
                    plan.risks().add(Risk.of(Cost.ofMorePartitions(name, Cost.UNCOUNTED), Risk.REPARTITION));
                if (topic.partitions().orElse(Integer.MAX_VALUE) < deleted.partitions())
                    plan.reject(
                            place,
                            "topic " + name + " is in the trash with " + deleted.partitions()
                                    + " partitions and cannot have fewer; for an empty topic, first run `chronik topic delete "
                                    + name + " --purge`");
                continue;
            }
            if (now == null) {
                NewTopic fresh =
                        new NewTopic(name, topic.partitions(), topic.replicas().map(Integer::shortValue));
                Map<String, String> configs = OwnSettings.after(Map.of(), configure.values());
                owners.apply(topic).ifPresent(owner -> configs.put(ApplyOwner.SETTING, owner));
                created.add(new PlannedChange.CreateTopic(place, fresh.configs(configs)));
                continue;
            }
            if (deleted != null)
                plan.notes()
                        .add(place.say(
                                "the trash has an earlier topic " + name + ", which is not restored because its name"
                                        + " is in use; see `chronik topic trash`"));
            if (!configure.values().isEmpty()) configured.add(configure);
            int partitions = topic.partitions().orElse(now.partitions());
            if (partitions > now.partitions())
                grown.add(new PlannedChange.AddPartitions(place, name, now.partitions(), partitions));
            if (partitions < now.partitions())
                plan.reject(
                        place,
                        "topic " + name + " has " + now.partitions()
                                + " partitions and cannot have fewer, because a topic is never recreated");
            if (topic.replicas().isPresent() && !topic.replicas().equals(now.replicas()))
                resized.add(new PlannedChange.Resize(
                        place, name, now.replicas(), topic.replicas().get(), minInSync(configure)));
        }
        List.of(restored, created, configured, grown, resized).forEach(plan::step);
    }

    void prune(List<String> names, Map<String, TopicState> existing, Function<List<String>, Costs> costsOf) {
        List<String> pruned = new ArrayList<>();
        names.forEach(name -> {
            if (Boolean.parseBoolean(requireNonNull(existing.get(name))
                    .configs()
                    .getOrDefault("chronik.deletion.protection", "")
                    .strip())) plan.notes().add("topic " + name + " is not pruned: it has chronik.deletion.protection");
            else pruned.add(name);
        });
        Set<String> forGood = costsOf.apply(pruned).all().stream()
                .filter(cost -> cost.kind() == Cost.Kind.NO_UNDO)
                .map(Cost::subject)
                .collect(Collectors.toSet());
        plan.step(pruned.stream()
                .map(name -> new PlannedChange.Trash(PRUNE, name, !forGood.contains(name)))
                .toList());
    }

    void groups(List<GroupEntry> wanted, Map<String, Map<String, String>> existing) {
        plan.step(wanted.stream()
                .map(group -> configure(
                        group.place(),
                        new ConfigResource(ConfigResource.Type.GROUP, group.id()),
                        existing.getOrDefault(group.id(), Map.of()),
                        group.configs()))
                .filter(change -> !change.values().isEmpty())
                .toList());
    }

    void quotas(List<QuotaEntry> wanted, Map<QuotaOwner, Map<String, String>> existing) {
        for (QuotaEntry quota : wanted) {
            Map<String, String> own = existing.getOrDefault(quota.owner(), Map.of());
            Map<String, Optional<String>> values =
                    unlisted(quota.place(), "quota " + quota.owner(), own, quota.limits());
            values.putAll(OwnSettings.changes(ConfigResource.Type.UNKNOWN, own, quota.limits()));
            if (!values.isEmpty())
                plan.step(List.of(new PlannedChange.SetQuota(quota.place(), quota.owner(), own, values)));
        }
    }

    private PlannedChange.Configure configure(
            Place place, ConfigResource resource, Map<String, String> own, Map<String, Optional<String>> wanted) {
        wanted.forEach((name, value) -> {
            if (OwnSettings.isOfOthers(name))
                plan.reject(place, name + " is set by the cluster or by a command; remove it from the file");
            // The cluster never sees this one, so it cannot report a typo.
            if (value.isEmpty()
                    && !own.containsKey(name)
                    && new KafkaConfigCatalog().find(resource.type(), name).isEmpty())
                plan.reject(place, "unknown setting " + name);
        });
        Map<String, Optional<String>> values =
                unlisted(place, AclSyntax.lower(resource.type()) + " " + resource.name(), own, wanted);
        values.putAll(OwnSettings.changes(resource.type(), own, wanted));
        return new PlannedChange.Configure(place, resource, own, values);
    }

    private Map<String, Optional<String>> unlisted(
            Place place, String owner, Map<String, String> own, Map<String, Optional<String>> wanted) {
        Map<String, Optional<String>> resets = new TreeMap<>();
        own.forEach((name, value) -> {
            if (OwnSettings.isListed(name, wanted)) return;
            if (resetsUnlisted) resets.put(name, Optional.empty());
            else
                plan.notes()
                        .add(place.say(owner + " keeps " + name + "=" + value
                                + ", which is not listed; null or --reset-unlisted resets it"));
        });
        return resets;
    }

    private static Optional<Integer> minInSync(PlannedChange.Configure change) {
        return Optional.ofNullable(change.values().get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG))
                .map(value -> value.filter(text -> text.matches("[0-9]{1,9}"))
                        .map(Integer::valueOf)
                        .orElse(BalancingRequest.Resize.DEFAULT_MIN_IN_SYNC));
    }
}
