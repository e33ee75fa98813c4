package io.chronik.server.costs;

import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.partitions.holds.Holds;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Proposal;
import io.chronik.protocol.cost.SettingLoss;
import io.chronik.server.feature.CostSource.Proposed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Decides from the settings before and after a change which records it puts at stake. No I/O.
///
/// @param defaultsOf by a node's id, [what its own file sets][#defaultsIn]; empty if that is unknown
record Questions(Proposed change, IntFunction<Optional<Map<String, String>>> defaultsOf, Holds holds) {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();

    /// An unknown file may keep all records, or none.
    private static final List<Map<String, String>> EXTREME_DEFAULTS = Stream.of("-1", "0")
            .map(limit -> Map.of("log.retention.ms", limit, "log.retention.bytes", limit))
            .toList();

    private record Node(int id, Map<String, String> defaults) {}

    /// The settings of a node that topics inherit.
    static Map<String, String> defaultsIn(NodeConfig node) {
        Map<String, String> defaults = new TreeMap<>(node.settings().set());
        defaults.keySet()
                .retainAll(CATALOG.keys(ConfigResource.Type.TOPIC).stream()
                        .flatMap(key -> key.synonyms().stream())
                        .collect(Collectors.toSet()));
        return defaults;
    }

    List<Question> all() {
        List<Question> questions = new ArrayList<>();
        for (Proposal proposal : change.proposals())
            questions.addAll(
                    switch (proposal) {
                        case Proposal.Configure configure -> ofSettings(configure);
                        case Proposal.AddPartitions(String topic) ->
                            List.of(new Question.Repartitioned(existing(topic)));
                        case Proposal.Trim(String topic, var offsets) ->
                            List.of(new Question.Trimmed(existing(topic), offsets));
                        case Proposal.DeleteTopic(String topic, boolean purges) ->
                            List.of(new Question.Deleted(existing(topic), purges));
                        case Proposal.DeleteGroup(String group) ->
                            released(
                                    new ConfigResource(ConfigResource.Type.GROUP, group),
                                    Map.of(),
                                    "deleting group " + group,
                                    _ -> true);
                        case Proposal.DeleteOffsets(String group, var topics) ->
                            released(
                                    new ConfigResource(ConfigResource.Type.GROUP, group),
                                    Map.of(),
                                    "deleting the offsets of group " + group,
                                    topics::contains);
                        case Proposal.Restore _, Proposal.OfAccess _ -> List.<Question>of();
                    });
        questions.removeIf(question -> question.topics().isEmpty());
        return questions;
    }

    /// Nobody can count the records of a trashed topic.
    List<Cost> ofRestores() {
        List<Cost> costs = new ArrayList<>();
        for (Proposal proposal : change.proposals()) {
            if (!(proposal instanceof Proposal.Restore(Uuid id, Proposal.Configure settings))) continue;
            TrashedTopic topic = change.before().trash().topics().get(id);
            if (topic == null || !topic.name().equals(settings.name())) continue;
            Map<String, String> after = new TreeMap<>(topic.configs());
            after.putAll(settings.set());
            settings.reset().forEach(after::remove);
            for (SettingLoss loss : largest(
                    topic.partitions(),
                    node -> SettingLoss.between(settings(topic.configs(), node), settings(after, node))))
                costs.add(loss.cost(topic.name(), Cost.UNCOUNTED, Cost.UNCOUNTED));
        }
        return costs;
    }

    private List<Question> ofSettings(Proposal.Configure configure) {
        String name = configure.name();
        Map<String, String> after = change.after().configOf(configure.resource());
        return switch (configure.type()) {
            case TOPIC -> {
                TreeSet<String> settings = new TreeSet<>(configure.set().keySet());
                settings.addAll(configure.reset());
                List<Question> questions = lost(existing(name));
                questions.addAll(
                        released(configure.resource(), after, "changing " + String.join(", ", settings), _ -> true));
                yield questions;
            }
            case GROUP -> released(configure.resource(), after, "changing group " + name, _ -> true);
            case BROKER -> lost(allTopics());
            case BROKER_LOGGER, CLIENT_METRICS, UNKNOWN -> List.of();
        };
    }

    /// Each replica applies the settings of its own node. Of the losses of one kind, the largest counts.
    private Collection<SettingLoss> largest(
            List<PartitionImage> partitions, Function<Node, List<SettingLoss>> lossesAt) {
        Map<List<Object>, SettingLoss> largest = new LinkedHashMap<>();
        for (Node node : nodesOf(partitions))
            for (SettingLoss loss : lossesAt.apply(node))
                largest.merge(
                        List.of(loss.kind(), loss.setting()),
                        loss,
                        BinaryOperator.minBy(Comparator.comparingLong(SettingLoss::limit)));
        return largest.values();
    }

    private List<Question> lost(Collection<String> topics) {
        Map<SettingLoss, List<String>> losses = new LinkedHashMap<>();
        for (String topic : topics)
            for (SettingLoss loss : largest(
                    partitionsOf(topic),
                    node -> SettingLoss.between(
                            settings(change.before(), topic, node), settings(change.after(), topic, node))))
                losses.computeIfAbsent(loss, _ -> new ArrayList<>()).add(topic);
        List<Question> questions = new ArrayList<>();
        losses.forEach((loss, names) -> questions.add(new Question.Lost(names, loss)));
        return questions;
    }

    /// Only its stored state tells which topics a group reads, so all are asked.
    private List<Question> released(
            ConfigResource resource, Map<String, String> after, String action, Predicate<String> concerns) {
        List<Question> questions = new ArrayList<>();
        holds.releases(resource, change.before().configOf(resource), after).forEach((source, release) -> {
            Collection<String> topics = resource.type() == ConfigResource.Type.TOPIC
                    ? existing(resource.name())
                    : allTopics().stream()
                            .filter(topic -> !InternalTopics.contains(topic))
                            .toList();
            questions.add(new Question.Released(
                    topics.stream()
                            .filter(concerns)
                            .filter(topic -> nodesOf(partitionsOf(topic)).stream()
                                    .anyMatch(node -> SettingLoss.isPossible(settings(change.after(), topic, node))))
                            .toList(),
                    source,
                    resource.type(),
                    resource.name(),
                    after,
                    action + " ends the hold on " + release.held()));
        });
        return questions;
    }

    private UnaryOperator<String> settings(ClusterImage image, String topic, Node node) {
        var effective = new EffectiveConfig(CATALOG, image, node.id, node.defaults);
        return setting -> effective.topicValue(topic, setting).orElse("");
    }

    /// The settings for a topic that does not exist now, and has `own`.
    private UnaryOperator<String> settings(Map<String, String> own, Node node) {
        UnaryOperator<String> inherited = settings(change.before(), "", node);
        return setting -> own.getOrDefault(setting, inherited.apply(setting));
    }

    private List<PartitionImage> partitionsOf(String topic) {
        return change.before().topic(topic).orElseThrow().partitions();
    }

    private List<Node> nodesOf(List<PartitionImage> partitions) {
        return partitions.stream()
                .flatMap(each -> each.replicas().stream())
                .distinct()
                .flatMap(id -> defaultsOf.apply(id).map(List::of).orElse(EXTREME_DEFAULTS).stream()
                        .map(defaults -> new Node(id, defaults)))
                .toList();
    }

    private List<String> existing(String topic) {
        return change.before().topic(topic).isPresent() ? List.of(topic) : List.of();
    }

    private Collection<String> allTopics() {
        return new TreeSet<>(change.before().topicsByName().keySet());
    }
}
