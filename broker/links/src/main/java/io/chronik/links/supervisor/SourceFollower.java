package io.chronik.links.supervisor;

import io.chronik.links.control.LinkSpecs;
import io.chronik.links.control.MirrorProgressReader;
import io.chronik.links.supervisor.LinkProblems.Job;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceGroups;
import io.chronik.links.survey.SourceProblem;
import io.chronik.links.survey.SourceSecurity;
import io.chronik.links.survey.SourceTopics;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.AccessSync;
import io.chronik.metadata.controller.links.DueHeaderSync;
import io.chronik.metadata.controller.links.MirrorTopics;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Makes this cluster follow one link's source in everything but records, one round at a time. The methods block.
/// One thread uses it.
final class SourceFollower {

    private static final String UNKNOWN_DELAYS = "The delay settings are unknown, because the link's user lacks the"
            + " permission DescribeConfigs on the group. Retention may delete its delayed jobs after a promotion.";
    private final EmptyPartitions emptyPartitions;
    private final LinkProblems problems;
    private final GroupOffsetSync groups;
    private final TopicSync topicSync;

    SourceFollower(MirrorProgressReader progress, LinkProblems problems, GroupOffsetSync groups) {
        this.emptyPartitions = new EmptyPartitions(progress);
        this.problems = problems;
        this.groups = groups;
        this.topicSync = new TopicSync(problems);
    }

    /// The topics that the link selects or has mirrored.
    ///
    /// @throws SourceProblem if the source cannot be read, or is another cluster
    static Map<String, SourceTopic> readTopics(SourceConnection source, LinkDecisions decisions) {
        source.checkCluster(decisions.link().source().clusterId());
        Set<String> mirrored = decisions.mirrors().stream().map(Mirror::topic).collect(Collectors.toSet());
        return new SourceTopics(source)
                .read(LinkSpecs.selection(decisions.link()).or(mirrored::contains));
    }

    /// Only a `full` round follows what rarely changes: configs, ACLs and quotas.
    ///
    /// @throws SourceProblem if the source's topics cannot be read. Other failures are recorded as problems.
    void round(SourceConnection source, LinkDecisions decisions, boolean full) {
        Map<String, SourceTopic> topics = readTopics(source, decisions);
        boolean isActive = decisions.link().state() == Link.State.ACTIVE;
        if (isActive) {
            followAccessAndTopics(source, decisions, topics, full);
            topicSync.failOrphans(decisions, topics);
        } else {
            problems.clear(Job.TOPICS, Job.CONFIGS, Job.ACCESS);
        }
        List<Mirror> mirrors = decisions.mirrors().stream()
                .filter(mirror -> isSameTopic(mirror, topics))
                .toList();
        List<Mirror> followed = mirrors.stream()
                .filter(mirror -> mirror.state() instanceof MirrorState.Mirroring || !mirror.isReadOnly())
                .toList();
        if (isActive) emptyPartitions.note(decisions, mirrors);
        followGroups(source, decisions, followed);
        if (full) followDueHeaders(source, decisions);
        if (full)
            SourceGrowth.sincePromotion(source, mirrors, topics).ifPresent(grown -> problems.set(Job.GROWTH, grown));
    }

    /// What a promotion copies a last time, besides group offsets.
    void followSettings(SourceConnection source, LinkDecisions decisions, Map<String, SourceTopic> topics) {
        if (decisions.link().state() == Link.State.ACTIVE) followAccessAndTopics(source, decisions, topics, true);
        else topicSync.follow(source, decisions, topics, true);
        followDueHeaders(source, decisions);
    }

    /// The access is read after `topics`, and committed before their mirrors, so that a new mirror is never without
    /// the DENY ACLs that were there before its source.
    private void followAccessAndTopics(
            SourceConnection source, LinkDecisions decisions, Map<String, SourceTopic> topics, boolean full) {
        ClusterImage image = decisions.cluster().metadata().image();
        Set<String> promoted =
                MirrorTopics.promotedNames(image, decisions.link().name());
        Set<String> unmirrored = topics.keySet().stream()
                .filter(name -> image.topic(name).isEmpty() && !promoted.contains(name))
                .collect(Collectors.toSet());
        Map<String, SourceTopic> ready = new TreeMap<>(topics);
        if ((full || !unmirrored.isEmpty()) && !followSecurity(source, decisions))
            ready.keySet().removeAll(unmirrored);
        topicSync.follow(source, decisions, ready, full);
    }

    /// Notes on the mirrors where their jobs have due times, because a forced promotion cannot ask the source.
    private void followDueHeaders(SourceConnection source, LinkDecisions decisions) {
        if (decisions.mirrors().stream().noneMatch(Mirror::isReadOnly)) return;
        try {
            SourceGroups.DueHeaders headers = new SourceGroups(source).dueHeaders();
            long nowMs = System.currentTimeMillis();
            String link = decisions.link().name();
            List<Problem> found = new ArrayList<>();
            if (!headers.deniedGroups().isEmpty())
                found.add(GroupOffsetSync.ofGroups(headers.deniedGroups(), UNKNOWN_DELAYS));
            if (!headers.names().isEmpty())
                found.addAll(decisions.decide(
                        context -> DueHeaderSync.follow(context.newest(), link, headers.names(), nowMs)));
            problems.set(Job.DUE_HEADERS, found);
        } catch (SourceProblem _) {
            // The next round tries again. Copying and comparing the groups report a source that cannot list them.
        }
    }

    static boolean isSameTopic(Mirror mirror, Map<String, SourceTopic> topics) {
        SourceTopic source = topics.get(mirror.topic());
        return source != null && source.hasId(mirror.sourceTopicId());
    }

    /// Returns false if new mirrors must wait for another attempt.
    private boolean followSecurity(SourceConnection source, LinkDecisions decisions) {
        Link link = decisions.link();
        if (Collections.disjoint(link.synced(), List.of(Link.Synced.ACLS, Link.Synced.QUOTAS))) {
            problems.clear(Job.ACCESS);
            return true;
        }
        String clusterId = decisions.cluster().metadata().clusterId();
        SourceSecurity.Reading reading = new SourceSecurity(source).access(clusterId, link);
        List<String> found = new ArrayList<>(reading.problems());
        found.addAll(decisions
                .decide(context ->
                        AccessSync.follow(context.newest(), clusterId, link, reading.access(), context.settings()))
                .problems());
        if (reading.mayHaveMoreAcls())
            found.addFirst("New topics are not mirrored until the source's ACLs can be read, or the link no longer"
                    + " syncs acls.");
        problems.setTexts(Job.ACCESS, found);
        return !reading.mayHaveMoreAcls();
    }

    private void followGroups(SourceConnection source, LinkDecisions decisions, List<Mirror> mirrors) {
        try {
            boolean isSynced = decisions.link().synced().contains(Link.Synced.GROUPS);
            problems.set(Job.GROUPS, isSynced ? groups.follow(source, decisions, mirrors) : List.of());
        } catch (SourceProblem problem) {
            problems.setTexts(Job.GROUPS, List.of("Group offsets are not copied: " + problem.text()));
        } catch (Failure _) {
            problems.setTexts(
                    Job.GROUPS,
                    List.of(
                            "Group offsets are not copied, because a group coordinator of this cluster is unavailable or"
                                    + " rejects them."));
        }
    }
}
