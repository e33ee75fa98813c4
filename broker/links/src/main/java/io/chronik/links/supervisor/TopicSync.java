package io.chronik.links.supervisor;

import io.chronik.links.control.LinkSpecs;
import io.chronik.links.supervisor.LinkProblems.Job;
import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceTopics;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.links.MirrorConfigs;
import io.chronik.metadata.controller.links.MirrorTopics;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.quorum.controller.ControllerRequest.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the source's topics, partitions and topic configs. One thread uses it.
final class TopicSync {
    private static final Logger LOG = LoggerFactory.getLogger(TopicSync.class);

    /// One broker's view can be out of date, so a topic must be missing from several in a row.
    private static final int MISSING_ROUNDS = 3;
    private static final int MAX_LOGGED_CONFIGS = 1_000;

    private final LinkProblems problems;
    private final Set<String> loggedConfigs = new HashSet<>();
    private Map<Uuid, Integer> missingRounds = Map.of();

    TopicSync(LinkProblems problems) {
        this.problems = problems;
    }

    /// Blocks. `topics` are the source's, without configs. Those of existing mirrors are read only if `allConfigs`.
    void follow(SourceConnection source, LinkDecisions decisions, Map<String, SourceTopic> topics, boolean allConfigs) {
        Link link = decisions.link();
        ClusterImage image = decisions.cluster().metadata().image();
        Set<String> promoted = MirrorTopics.promotedNames(image, link.name());
        Predicate<String> isSelected = LinkSpecs.selection(link).and(name -> !promoted.contains(name));
        boolean followsConfigs = allConfigs && link.synced().contains(Link.Synced.CONFIGS);
        List<Problem> rejected = new ArrayList<>();
        List<Problem> unreadable = new ArrayList<>();
        List<SourceTopic> selected = topics.values().stream()
                .filter(topic -> isSelected.test(topic.name()))
                .toList();
        for (List<SourceTopic> batch : SourceTopics.batches(selected)) {
            List<SourceTopic> needConfigs = new ArrayList<>();
            List<SourceTopic> toDecide = new ArrayList<>();
            for (SourceTopic topic : batch) {
                TopicImage local = image.topic(topic.name()).orElse(null);
                boolean isMirror = local != null
                        && image.links()
                                .linkOf(local.id())
                                .filter(link.name()::equals)
                                .isPresent();
                if (local == null || (isMirror && followsConfigs)) needConfigs.add(topic);
                else if (!isMirror || local.partitions().size() < topic.partitions()) toDecide.add(topic);
            }
            for (SourceTopic topic : new SourceTopics(source).withConfigs(needConfigs)) {
                toDecide.add(topic);
                if (topic.configs().isEmpty()) unreadable.add(new Problem(topic.name(), MirrorConfigs.UNREADABLE));
            }
            if (!toDecide.isEmpty()) rejected.addAll(decisions.decide(context -> decide(context, link, toDecide)));
        }
        problems.set(Job.TOPICS, rejected);
        if (allConfigs) problems.set(Job.CONFIGS, unreadable);
    }

    /// Runs on the controller's thread, while the supervisor's thread waits.
    private Decision<List<Problem>> decide(Context context, Link link, List<SourceTopic> topics) {
        var configs =
                new MirrorConfigs(context.catalog(), context.settings().effective(context.catalog(), context.newest()));
        for (SourceTopic topic : topics) configs.dropped(topic).forEach((config, why) -> log(link, topic, config, why));
        return MirrorTopics.follow(
                context.newest(), link, topics, context.settings(), context.catalog(), _ -> Uuid.randomUuid());
    }

    private void log(Link link, SourceTopic topic, String config, String reason) {
        if (loggedConfigs.size() >= MAX_LOGGED_CONFIGS || !loggedConfigs.add(config)) return;
        LOG.atWarn()
                .addKeyValue("link", link.name())
                .addKeyValue("topic", topic.name())
                .addKeyValue("config", config)
                .addKeyValue("reason", reason)
                .log("a topic config of the source is not copied");
    }

    /// Fails the mirrors whose source topic has been deleted or created anew. Their records stay.
    void failOrphans(LinkDecisions decisions, Map<String, SourceTopic> topics) {
        ClusterImage image = decisions.cluster().metadata().image();
        Map<Uuid, Integer> missing = new HashMap<>();
        for (Mirror mirror :
                MirrorTransitions.liveMirrors(image, decisions.link().name())) {
            SourceTopic source = topics.get(mirror.topic());
            if (!(mirror.state() instanceof MirrorState.Mirroring)) continue;
            if (source != null && source.hasId(mirror.sourceTopicId())) continue;
            int rounds = missingRounds.getOrDefault(mirror.topicId(), 0) + 1;
            missing.put(mirror.topicId(), rounds);
            if (rounds < MISSING_ROUNDS) continue;
            String cause = source == null
                    ? "The source's topic has been deleted, or the link's user may no longer describe it. The mirror"
                            + " keeps its records: promote it with --force, delete it, or grant the ACL and resume it."
                    : "The source's topic has been deleted and created again. The mirror keeps the old records: promote"
                            + " it with --force, or delete it to mirror the new topic.";
            decisions.commit(context -> MirrorTransitions.fail(context.newest(), mirror.topicId(), cause));
        }
        missingRounds = missing;
    }
}
