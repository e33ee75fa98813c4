package io.chronik.links.survey;

import static io.chronik.links.survey.SourceConnection.TIMEOUT_MS;
import static java.util.stream.Collectors.groupingBy;

import io.chronik.admin.group.EpochEnds;
import io.chronik.admin.group.EpochEnds.Epoch;
import io.chronik.links.source.SourceClient;
import io.chronik.links.source.SourceFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/// Finds where a consumer would go on at the source, by its [EpochEnds]. A copy has no epoch, so the link must do that.
final class SourceEpochs {
    /// The end of an epoch changes only with the leader's epoch.
    private record Question(Uuid topicId, Epoch epoch, Node leader) {}

    private record Commit(String group, TopicPartition partition, OffsetAndMetadata offset) {}

    private final SourceClient client;
    private final Map<Question, Long> ends = new HashMap<>();

    SourceEpochs(SourceClient client) {
        this.client = client;
    }

    /// The commits for `partitions`, by group, without their epochs. One that the source cannot place at the moment is
    /// left out.
    ///
    /// @throws SourceFailure if a broker does not respond
    Map<String, Map<TopicPartition, OffsetAndMetadata>> validated(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets, Set<TopicPartition> partitions) {
        List<Commit> commits = new ArrayList<>();
        Map<String, Map<TopicPartition, OffsetAndMetadata>> valid = new HashMap<>();
        offsets.forEach((group, ofGroup) -> {
            valid.put(group, new HashMap<>());
            ofGroup.forEach((partition, offset) -> {
                if (offset != null && partitions.contains(partition)) commits.add(new Commit(group, partition, offset));
            });
        });
        Map<Commit, Question> questions = questions(commits);
        Set<Question> wanted = new HashSet<>(questions.values());
        ends.keySet().retainAll(wanted);
        wanted.stream()
                .filter(question -> !ends.containsKey(question) && !question.leader.isEmpty())
                .collect(groupingBy(Question::leader))
                .forEach(this::ask);
        for (Commit commit : commits) {
            Question question = questions.get(commit);
            Long end = question == null ? Long.valueOf(Long.MAX_VALUE) : ends.get(question);
            if (end == null) continue;
            valid.computeIfAbsent(commit.group, _ -> new HashMap<>())
                    .put(
                            commit.partition,
                            new OffsetAndMetadata(Math.min(commit.offset.offset(), end), commit.offset.metadata()));
        }
        return valid;
    }

    /// The questions for the commits whose epoch has ended.
    private Map<Commit, Question> questions(List<Commit> commits) {
        Map<TopicPartition, List<Commit>> byPartition = commits.stream()
                .filter(commit -> commit.offset.leaderEpoch().isPresent())
                .collect(groupingBy(Commit::partition));
        Map<Commit, Question> questions = new HashMap<>();
        if (byPartition.isEmpty()) return questions;
        List<String> topics = byPartition.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .toList();
        MetadataResponse metadata = client.metadata(topics, TIMEOUT_MS);
        for (var topic : metadata.topicMetadata()) {
            for (var state : topic.partitionMetadata()) {
                Node leader = state.leaderId.map(metadata.brokersById()::get).orElse(Node.noNode());
                int currentEpoch = state.leaderEpoch.orElse(-1);
                for (Commit commit : byPartition.getOrDefault(state.topicPartition, List.of())) {
                    int epoch = commit.offset.leaderEpoch().orElseThrow();
                    if (epoch < currentEpoch)
                        questions.put(
                                commit,
                                new Question(
                                        topic.topicId(), new Epoch(commit.partition, epoch, currentEpoch), leader));
                }
            }
        }
        return questions;
    }

    private void ask(Node leader, List<Question> questions) {
        Map<Epoch, Long> found =
                EpochEnds.of(questions.stream().map(Question::epoch).toList(), request ->
                        (OffsetsForLeaderEpochResponse) client.call(leader, request, TIMEOUT_MS));
        for (Question question : questions) {
            Long end = found.get(question.epoch);
            if (end != null) ends.put(question, end);
        }
    }
}
