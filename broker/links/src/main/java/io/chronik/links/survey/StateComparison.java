package io.chronik.links.survey;

import io.chronik.admin.link.StateDifference;
import io.chronik.admin.link.StateDifference.Level;
import io.chronik.links.control.Countdown;
import io.chronik.links.secret.LinkCredentials;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.links.MirrorConfigs;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.MirrorRules;
import io.chronik.metadata.state.StateKind;
import io.chronik.protocol.Failure;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.jspecify.annotations.Nullable;

/// Compares each [StateKind] of this cluster with a link's source, for `link verify` and `link promote`. Records and
/// group offsets have comparisons of their own. Used once; blocks.
public final class StateComparison {
    /// The time for a comparison that holds up nothing else.
    public static final long THOROUGH_MS = 30_000;

    private final ClusterContext cluster;
    private final ClusterImage image;
    private final Link link;
    private final SourceConnection source;
    private final List<TopicImage> topics;
    private @Nullable AccessComparison access;
    private @Nullable List<SourceTopic> originals;

    private StateComparison(ClusterContext cluster, Link link, SourceConnection source) {
        this.cluster = cluster;
        this.image = cluster.metadata().image();
        this.link = link;
        this.source = source;
        this.topics = image.links().mirrorsOf(link.name()).stream()
                .flatMap(mirror -> image.topic(mirror.topicId()).stream())
                .toList();
    }

    /// What cannot be compared within `timeoutMs` counts as missing.
    public static List<StateDifference> of(ClusterContext cluster, Link link, long timeoutMs) {
        try (var source = new SourceConnection(new LinkCredentials(cluster).configOf(link.source()), link.name())) {
            source.cancelWhen(Countdown.ofMs(timeoutMs)::isOver);
            source.checkCluster(link.source().clusterId());
            return new StateComparison(cluster, link, source).all();
        } catch (SourceProblem | InvalidConfigurationException problem) {
            return unknown(String.valueOf(problem.getMessage()));
        } catch (CancellationException _) {
            return unknown("the source did not respond in time");
        }
    }

    /// The differences for a source that cannot be asked.
    public static List<StateDifference> unknown(String why) {
        return List.of(new StateDifference(
                Level.MISSING,
                "what links do not copy",
                "Not compared: " + why
                        + ". This cluster may lack users, delegation tokens, schemas, the progress of share"
                        + " groups, settings, and recent changes of ACLs."));
    }

    private List<StateDifference> all() {
        List<StateDifference> found = new ArrayList<>();
        // The schemas last, because they can take all the time that is left.
        for (StateKind kind : Stream.of(StateKind.values())
                .sorted(Comparator.comparing(StateKind.SCHEMAS::equals))
                .toList()) {
            try {
                found.addAll(compare(kind));
            } catch (SourceProblem | Failure problem) {
                found.add(new StateDifference(Level.MISSING, kind.text(), "Not compared: " + problem.getMessage()));
            } catch (CancellationException _) {
                found.add(new StateDifference(
                        Level.MISSING, kind.text(), "Not compared: the source did not respond in time."));
            }
        }
        return found;
    }

    private List<StateDifference> compare(StateKind kind) {
        return switch (kind) {
            // Compared offset by offset; see `RecordCheck`, `GroupCheck` and `LinkVerifier`.
            case RECORDS, TRANSACTIONS, GROUP_OFFSETS -> List.of();
            // Clients get these anew, or they describe only the cluster that has them.
            case TRANSACTIONAL_IDS, LOGINS, FEATURES, TRASH, LINKS, NODES -> List.of();
            case ACLS, MEMBERS, REVOCATIONS, QUOTAS -> access().of(kind);
            case USERS -> users();
            case TOKENS ->
                naming(
                        Level.MISSING,
                        kind,
                        "Valid only at the source, so create new ones for ",
                        new SourceSecurity(source).tokenOwners());
            case SCHEMAS ->
                new RegistryComparison(cluster, source)
                        .missing().stream()
                                .map(text -> new StateDifference(Level.MISSING, kind.text(), text))
                                .toList();
            case QUEUES -> naming(Level.MISSING, kind, "Their progress is not copied: ", shareGroups());
            case TOPIC_SETTINGS ->
                Stream.of(
                                naming(
                                        Level.MISSING,
                                        kind,
                                        "Set only at the source: ",
                                        topicSettings(name -> !isOfTable(name))),
                                naming(Level.MISSING, kind, "Set only here: ", ownTopicSettings()))
                        .flatMap(List::stream)
                        .toList();
            case TABLES ->
                naming(Level.MISSING, kind, "Set only at the source: ", topicSettings(StateComparison::isOfTable));
            case GROUP_SETTINGS ->
                naming(Level.MISSING, kind, "Set only at the source: ", settings(ConfigResource.Type.GROUP));
            case CLIENT_METRICS ->
                naming(Level.MISSING, kind, "Set only at the source: ", settings(ConfigResource.Type.CLIENT_METRICS));
            // The link gives each mirror the values that its topic inherits.
            case CLUSTER_SETTINGS -> naming(Level.NOTE, kind, "Set only at the source: ", clusterSettings());
        };
    }

    private AccessComparison access() {
        if (access == null) access = new AccessComparison(cluster, link, source);
        return access;
    }

    private List<StateDifference> users() {
        Set<String> here = image.security().credentials().keySet();
        List<String> there = new SourceSecurity(source).scramUsers();
        List<String> missing = there.stream()
                .filter(user -> !here.contains(user) && !source.config().user().equals(Optional.of(user)))
                .toList();
        List<StateDifference> found = new ArrayList<>(naming(
                Level.MISSING,
                StateKind.USERS,
                "Passwords cannot be copied, so run chronik security user set for ",
                missing));
        if (!there.isEmpty())
            found.addAll(naming(
                    Level.NOTE,
                    StateKind.USERS,
                    "Can log in only here: ",
                    here.stream()
                            .filter(Predicate.not(Set.copyOf(there)::contains))
                            .sorted()
                            .toList()));
        return found;
    }

    private List<String> shareGroups() {
        SourceGroups groups = new SourceGroups(source);
        Set<TopicPartition> partitions = new HashSet<>();
        for (TopicImage topic : topics)
            for (int i = 0; i < topic.partitions().size(); i++) partitions.add(new TopicPartition(topic.name(), i));
        return groups.shareGroups().stream()
                .filter(group -> !partitions.isEmpty()
                        && !groups.topicsOfShareGroup(group, partitions).isEmpty())
                .toList();
    }

    private static boolean isOfTable(String setting) {
        return setting.startsWith("chronik.iceberg.");
    }

    private List<SourceTopic> originals() {
        if (originals == null) {
            SourceTopics reader = new SourceTopics(source);
            Set<String> names = topics.stream().map(TopicImage::name).collect(Collectors.toSet());
            originals =
                    reader.withConfigs(List.copyOf(reader.read(names::contains).values()));
        }
        return originals;
    }

    /// The settings by which a mirror overrides a default that applies at its source.
    private List<String> ownTopicSettings() {
        if (link.synced().contains(Link.Synced.CONFIGS)) return List.of();
        List<String> found = new ArrayList<>();
        for (SourceTopic topic : originals()) {
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
            Map<String, String> here = image.configOf(resource);
            Map<String, String> inherited = new HashMap<>();
            for (SourceTopic.Config config : topic.configs())
                if (config.origin() != SourceTopic.Origin.TOPIC
                        && MirrorRules.isFollowed(config.name())
                        && here.containsKey(config.name())) inherited.put(config.name(), config.value());
            found.addAll(differing(resource, inherited));
        }
        return List.copyOf(found);
    }

    /// The settings that switch a feature on, and the others too if the link does not follow them.
    private List<String> topicSettings(Predicate<String> isWanted) {
        List<String> found = new ArrayList<>();
        for (SourceTopic topic : originals()) {
            Map<String, String> set = topic.configs().stream()
                    .filter(config -> config.origin() == SourceTopic.Origin.TOPIC
                            && !config.value().equals("false"))
                    .filter(config -> MirrorRules.isFeature(config.name()) && isWanted.test(config.name()))
                    .collect(Collectors.toMap(
                            SourceTopic.Config::name, SourceTopic.Config::value, (one, _) -> one, TreeMap::new));
            if (!link.synced().contains(Link.Synced.CONFIGS)) {
                var catalog = new KafkaConfigCatalog();
                new MirrorConfigs(catalog, LinkPlanner.settingsOf(cluster).effective(catalog, image))
                        .followed(topic)
                        .forEach((name, value) -> {
                            if (isWanted.test(name)) set.put(name, value);
                        });
            }
            found.addAll(differing(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), set));
        }
        return found;
    }

    private List<String> settings(ConfigResource.Type type) {
        List<String> found = new ArrayList<>();
        new SourceSettings(source)
                .ofAll(type)
                .forEach((name, set) -> found.addAll(differing(new ConfigResource(type, name), set)));
        return found;
    }

    private List<String> clusterSettings() {
        Map<String, String> set = new HashMap<>(new SourceSettings(source).ofCluster());
        // Each cluster has its own certificates.
        set.keySet().removeIf(name -> name.startsWith("chronik.tls."));
        return differing(ClusterImage.ALL_NODES, set);
    }

    /// Leaves out who has set them.
    private List<String> differing(ConfigResource resource, Map<String, String> there) {
        Map<String, String> here = image.configOf(resource);
        return new TreeMap<>(there)
                .entrySet().stream()
                        .filter(setting -> !setting.getKey().endsWith(".owner"))
                        .filter(setting -> !setting.getValue().equals(here.get(setting.getKey())))
                        .map(setting -> setting.getKey() + (resource.name().isEmpty() ? "" : " of " + resource.name()))
                        .toList();
    }

    private static List<StateDifference> naming(Level level, StateKind kind, String text, List<String> names) {
        return names.isEmpty()
                ? List.of()
                : List.of(new StateDifference(level, kind.text(), text + NameList.some(names) + "."));
    }
}
