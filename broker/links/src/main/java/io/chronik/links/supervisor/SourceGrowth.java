package io.chronik.links.supervisor;

import io.chronik.links.survey.SourceConnection;
import io.chronik.links.survey.SourceProblem;
import io.chronik.links.survey.SourceTopics;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.LinkSync.Problem;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/// Finds the records that the source has received for promoted topics, which means that a producer was left behind.
final class SourceGrowth {
    private static final String GROWN = "The source has grown since ";

    private SourceGrowth() {}

    /// What an earlier controller has found. The source may no longer be there to ask.
    static List<Problem> among(List<Problem> stored) {
        return stored.stream()
                .filter(problem -> problem.text().startsWith(GROWN))
                .toList();
    }

    /// Blocks. `topics` must have the source topic of each of `mirrors`. Empty if a leader at the source is
    /// unavailable, which is no reason to stop following the rest.
    static Optional<List<Problem>> sincePromotion(
            SourceConnection source, List<Mirror> mirrors, Map<String, SourceTopic> topics) {
        List<SourceTopic> promoted = mirrors.stream()
                .filter(mirror -> !mirror.isReadOnly())
                .map(mirror -> Objects.requireNonNull(topics.get(mirror.topic())))
                .toList();
        try {
            return Optional.of(problems(mirrors, new SourceTopics(source).endOffsets(promoted)));
        } catch (SourceProblem _) {
            return Optional.empty();
        }
    }

    private static List<Problem> problems(List<Mirror> mirrors, Map<TopicPartition, Long> ends) {
        List<Problem> problems = new ArrayList<>();
        for (Mirror mirror : mirrors) {
            if (!(mirror.state() instanceof MirrorState.Promoted state)) continue;
            List<String> grown = grown(mirror.topic(), state.partitions(), ends);
            if (grown.isEmpty()) continue;
            boolean wasCompared = state.partitions().stream().allMatch(cutover -> cutover.lostRecords() >= 0);
            problems.add(new Problem(
                    mirror.topic(),
                    GROWN + (wasCompared ? "the promotion" : "it last responded")
                            + ", and these records are not in this cluster: " + NameList.some(grown)
                            + ". Move the remaining producers here."));
        }
        return problems;
    }

    private static List<String> grown(String topic, List<Cutover> cutovers, Map<TopicPartition, Long> sourceEnds) {
        List<String> grown = new ArrayList<>();
        for (int i = 0; sourceEnds.containsKey(new TopicPartition(topic, i)); i++) {
            long known = i < cutovers.size()
                    ? Math.max(cutovers.get(i).endOffset(), cutovers.get(i).sourceEndOffset())
                    : 0;
            if (known >= 0 && sourceEnds.getOrDefault(new TopicPartition(topic, i), known) > known)
                grown.add("partition " + i + " from offset " + known);
        }
        return grown;
    }
}
