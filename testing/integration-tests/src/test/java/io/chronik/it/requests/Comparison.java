package io.chronik.it.requests;

import io.chronik.it.responses.FieldReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/// Sends each request to both Chronik and Apache Kafka, one at a time, and records where their error codes differ.
/// If the codes are equal, it compares all other fields too.
///
/// It runs in episodes, each with new topics and groups. A difference may leave the two brokers in different
/// states, so it ends the episode, and follow-on differences are not reported.
final class Comparison {
    private static final int EPISODE = 150;

    private static final Set<ApiKeys> CHANGE_TOPICS =
            Set.of(ApiKeys.CREATE_TOPICS, ApiKeys.DELETE_TOPICS, ApiKeys.CREATE_PARTITIONS, ApiKeys.METADATA);

    /// Asked again when the answers differ: only a difference that stays is one.
    private static final Set<ApiKeys> READ = Set.of(
            ApiKeys.METADATA,
            ApiKeys.LIST_OFFSETS,
            ApiKeys.OFFSET_FETCH,
            ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
            ApiKeys.DESCRIBE_GROUPS,
            ApiKeys.CONSUMER_GROUP_DESCRIBE,
            ApiKeys.DESCRIBE_CONFIGS,
            ApiKeys.DESCRIBE_PRODUCERS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH);

    /// Kafka keeps one of two entries for the same partition, and may never answer such a Produce.
    private static final Set<ApiKeys> NEVER_TWICE = Set.of(ApiKeys.PRODUCE, ApiKeys.DELETE_RECORDS);

    private final int chronikPort;
    private final int kafkaPort;
    private final ApiMix mix;
    private final Differences differences = new Differences();
    private final FieldReport fields = new FieldReport();

    /// What may have changed something in this episode.
    private final List<Request> changes = new ArrayList<>();

    Comparison(int chronikPort, int kafkaPort, ApiMix mix) {
        this.chronikPort = chronikPort;
        this.kafkaPort = kafkaPort;
        this.mix = mix;
    }

    /// Sends about `count` requests to both.
    Differences run(long seed, long count) {
        long sent = 0;
        for (int episode = 0; sent < count; episode++) {
            long own = RequestRandom.seed(seed, episode);
            String prefix = "e" + Long.toUnsignedString(own, 36) + "-";
            try (Peer chronik = new Peer(chronikPort, prefix);
                    Peer kafka = new Peer(kafkaPort, prefix)) {
                sent += converse(chronik, kafka, own);
            }
        }
        return differences;
    }

    FieldReport fields() {
        return fields;
    }

    private int converse(Peer chronik, Peer kafka, long seed) {
        changes.clear();
        chronik.findCoordinators();
        kafka.findCoordinators();
        chronik.topics();
        kafka.topics();
        for (int i = 0; i < EPISODE; i++) {
            long own = RequestRandom.seed(seed, i);
            Request request = chronik.write(mix, own);
            Request same = kafka.write(mix, own);
            boolean comparable = request.answered() && !(request.repeats() && NEVER_TWICE.contains(request.key()));
            if (comparable && differ(chronik, request, kafka, same)) {
                return i + 1;
            }
            if (comparable && !READ.contains(request.key())) {
                changes.add(request);
            }
        }
        return EPISODE;
    }

    private boolean differ(Peer chronik, Request request, Peer kafka, Request same) {
        List<String> ours = chronik.ask(request);
        List<String> theirs = kafka.ask(same);
        if (request.key() == ApiKeys.FETCH
                && Stream.concat(ours.stream(), theirs.stream()).anyMatch(Peer::isPassing)) {
            return true; // Nobody can ask again within a fetch session.
        }
        for (int tries = 0; tries < 10 && READ.contains(request.key()) && !ours.equals(theirs); tries++) {
            pause();
            ours = chronik.ask(request);
            theirs = kafka.ask(same);
        }
        if (ours.equals(theirs) && !request.repeats()) {
            chronik.lastResponse()
                    .ifPresent(here -> kafka.lastResponse()
                            .ifPresent(there -> fields.add(
                                    request.key(),
                                    request.version(),
                                    here,
                                    there,
                                    () -> request + " " + request.text())));
        }
        return differences.add(request, ours, theirs, changes)
                || (CHANGE_TOPICS.contains(request.key()) && differInTopics(chronik, kafka, request));
    }

    /// A Kafka shows a change a moment after it has answered.
    private boolean differInTopics(Peer chronik, Peer kafka, Request request) {
        for (int tries = 0; ; tries++) {
            List<String> ours = chronik.topics();
            List<String> theirs = kafka.topics();
            if (ours.equals(theirs)) {
                return false;
            }
            if (tries == 50) {
                return differences.add(request, prefixed(ours), prefixed(theirs), changes);
            }
            pause();
        }
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }

    private static List<String> prefixed(List<String> topics) {
        return topics.stream().map(topic -> "topic:partitions " + topic).toList();
    }
}
