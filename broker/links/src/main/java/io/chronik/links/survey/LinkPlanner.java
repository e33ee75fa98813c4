package io.chronik.links.survey;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.chronik.admin.link.LinkPlan;
import io.chronik.admin.link.LinkPlan.Note;
import io.chronik.admin.link.SkippedTopic;
import io.chronik.links.control.LinkSpecs;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.links.AccessSync;
import io.chronik.metadata.controller.links.MirrorConfigs;
import io.chronik.metadata.controller.links.MirrorTopics;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.controller.links.SourceAccess;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.Link;
import io.chronik.server.feature.ClusterContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;

/// Finds out what a new link would copy and what it would not. It reads the source, and runs the controller's
/// decisions on a scratch image. One instance makes one plan.
public final class LinkPlanner {
    private static final ConfigCatalog CATALOG = new KafkaConfigCatalog();

    private final Link link;
    private final SourceConnection source;
    private final ClusterImage image;
    private final ControllerSettings settings;
    private final String clusterId;
    private final boolean enforcesAcls;
    private final List<LinkPlan.Topic> topics = new ArrayList<>();
    private final List<SkippedTopic> skipped = new ArrayList<>();
    /// The subjects of each note. A note that applies to many topics is shown once.
    private final Map<Note, List<String>> notes = new LinkedHashMap<>();

    public LinkPlanner(Link link, SourceConnection source, ClusterContext cluster) {
        this.clusterId = cluster.metadata().clusterId();
        this.enforcesAcls = cluster.security().isAuthorizationEnabled();
        this.link = link;
        this.source = source;
        this.image = cluster.metadata().image().apply(new LinkCommand.SetLink(link));
        this.settings = settingsOf(cluster);
    }

    /// Blocks.
    ///
    /// @throws SourceProblem if the source's topics cannot be read. Anything else that cannot be read is a note.
    public LinkPlan plan() {
        planTopics();
        int groups = count(Link.Synced.GROUPS, "group", "group offsets", this::planGroups);
        SourceSecurity.Reading security = new SourceSecurity(source).access(clusterId, link);
        int acls = count(Link.Synced.ACLS, "acl", "ACLs", () -> planAccess(security, Link.Synced.ACLS, "acl"));
        int quotas =
                count(Link.Synced.QUOTAS, "quota", "quotas", () -> planAccess(security, Link.Synced.QUOTAS, "quota"));
        noteWhatStaysBehind();
        List<Note> all = new ArrayList<>();
        notes.forEach((note, subjects) -> all.add(new Note(note.kind(), NameList.some(subjects), note.text())));
        return new LinkPlan(
                link.name(),
                link.source().bootstrapServers(),
                link.source().clusterId(),
                topics,
                skipped,
                groups,
                acls,
                quotas,
                all);
    }

    private void planTopics() {
        SourceTopics reader = new SourceTopics(source);
        List<SourceTopic> selected =
                List.copyOf(reader.read(LinkSpecs.selection(link)).values());
        ClusterImage scratch = image;
        for (List<SourceTopic> names : SourceTopics.batches(selected)) {
            List<SourceTopic> batch = reader.withConfigs(names);
            var decision = MirrorTopics.follow(scratch, link, batch, settings, CATALOG, _ -> Uuid.randomUuid());
            for (var command : decision.commands()) scratch = scratch.apply(command);
            decision.reply().forEach(problem -> skipped.add(new SkippedTopic(problem.topic(), problem.text())));
            batch.stream()
                    .filter(topic -> decision.reply().stream()
                            .noneMatch(problem -> problem.topic().equals(topic.name())))
                    .forEach(this::planTopic);
        }
        if (selected.isEmpty()) {
            note(
                    "topics",
                    List.of(),
                    "No topic of the source matches, or the link's user may describe none. Topics"
                            + " that appear later are mirrored.");
        }
        noteSchemas(reader.names());
    }

    private void planTopic(SourceTopic topic) {
        int replicationFactor = MirrorTopics.replicationFactor(settings.members(image), topic);
        topics.add(new LinkPlan.Topic(topic.name(), topic.partitions(), replicationFactor));
        List<String> subject = List.of(topic.name());
        MirrorConfigs configs = new MirrorConfigs(CATALOG, settings.effective(CATALOG, image));
        if (topic.configs().isEmpty()) note("setting", subject, MirrorConfigs.UNREADABLE);
        configs.dropped(topic).forEach((config, why) -> note("setting", subject, config + " is not copied: " + why));
        if (replicationFactor < topic.replicationFactor()) {
            String minIsr = configs.initial(topic, replicationFactor).get(MIN_IN_SYNC_REPLICAS_CONFIG);
            note(
                    "replication",
                    subject,
                    "The replication factor is " + replicationFactor + " instead of "
                            + topic.replicationFactor()
                            + (minIsr == null ? "" : ", and min.insync.replicas is " + minIsr)
                            + ", because this cluster has fewer nodes.");
        }
    }

    private void noteSchemas(Set<String> sourceTopics) {
        List<String> found = List.of(InternalTopics.SCHEMAS, "_schemas").stream()
                .filter(sourceTopics::contains)
                .toList();
        if (found.isEmpty()) return;
        note(
                "schemas",
                found,
                "The source's schemas do not reach this cluster's schema registry. Copy them with their"
                        + " ids, now and again before the promotion: chronik schema import URL-OF-THE-SOURCE-REGISTRY");
    }

    private int planGroups() {
        SourceGroups reader = new SourceGroups(source);
        List<String> groups = reader.consumerGroups();
        Set<String> readable = reader.offsets(groups, false).keySet();
        List<String> denied =
                groups.stream().filter(group -> !readable.contains(group)).toList();
        if (!denied.isEmpty()) note("group", denied, SourceGroups.UNREADABLE);
        return readable.size();
    }

    /// Returns the number of ACLs, or of the users, clients and addresses that have quotas.
    private int planAccess(SourceSecurity.Reading security, Link.Synced part, String kind) {
        String unread = security.unread().get(part);
        if (unread != null) throw new SourceProblem(SourceProblem.Kind.OTHER, unread);
        SourceAccess access = security.access();
        AccessSync.Result result = AccessSync.follow(image, clusterId, link.syncing(Set.of(part)), access, settings)
                .reply();
        result.problems().forEach(text -> note(kind, List.of(), text));
        if (!result.removed().isEmpty())
            note(
                    kind,
                    result.removed().stream().map(AccessEntry::text).toList(),
                    "The link removes this here, because the source had it from this cluster, and has removed it.");
        List<AccessEntry> entries = access.entries().keySet().stream()
                .filter(entry -> entry.part() == part)
                .toList();
        if (part == Link.Synced.QUOTAS)
            return (int) entries.stream()
                    .map(entry -> ((AccessEntry.Quota) entry).entity())
                    .distinct()
                    .count();
        if (!entries.isEmpty() && !enforcesAcls)
            note(kind, List.of(), "ACLs have no effect here until authorization is enabled: see chronik security.");
        return (int) entries.stream().filter(AccessEntry.Acl.class::isInstance).count();
    }

    private int count(Link.Synced part, String kind, String what, IntSupplier plan) {
        if (!link.synced().contains(part)) {
            note(kind, List.of(), "The source's " + what + " are not copied, because the link does not sync them.");
            return 0;
        }
        try {
            return plan.getAsInt();
        } catch (SourceProblem problem) {
            note(kind, List.of(), "The source's " + what + " cannot be read: " + problem.text());
            return 0;
        }
    }

    private void noteWhatStaysBehind() {
        SourceSecurity security = new SourceSecurity(source);
        noteAll(
                "user",
                "SCRAM users",
                security::scramUsers,
                "SCRAM credentials cannot be read from the source. Create"
                        + " these users here with chronik security user set.");
        noteAll(
                "token",
                "delegation tokens",
                security::tokenOwners,
                "Delegation tokens are valid only in the cluster"
                        + " that issued them. Create new ones for these owners.");
        noteAll(
                "share-group",
                "share groups",
                new SourceGroups(source)::shareGroups,
                "The progress of share groups is" + " not copied.");
        noteAll(
                "transactional-id",
                "transactional ids",
                security::transactionalIds,
                "Transactional ids start anew"
                        + " here. Stop their producers before the promotion, so that no transaction is open.");
    }

    private void noteAll(String kind, String what, Supplier<List<String>> subjects, String text) {
        try {
            List<String> found = subjects.get();
            if (!found.isEmpty()) note(kind, found, text);
        } catch (SourceProblem problem) {
            note(kind, List.of(), "The source's " + what + " are not copied, and cannot be listed: " + problem.text());
        }
    }

    private void note(String kind, List<String> subjects, String text) {
        notes.computeIfAbsent(new Note(kind, "", text), _ -> new ArrayList<>()).addAll(subjects);
    }

    /// The settings, as on the controller. A mirror has the partitions and replicas of its source, so their defaults do
    /// not matter.
    static ControllerSettings settingsOf(ClusterContext cluster) {
        return new ControllerSettings(
                        1,
                        ControllerSettings.ALL_UP_TO_THREE,
                        true,
                        cluster.node().config().settings().set())
                .with(cluster.memory().limits().unreported())
                .awaiting(cluster.metadata().members().awaited());
    }
}
