package io.chronik.it.requests;

import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// What one client remembers, so that its requests build on each other: a fetch session, a producer id with its
/// sequences, a membership in a classic group and one in a consumer group. Owned by its connection's thread.
final class Conversation {
    final int number;

    int sessionId;
    int sessionEpoch;
    int shareSessionEpoch;

    long producerId = -1;
    short producerEpoch = -1;
    private final int[] sequences = new int[Cluster.TOPICS * Cluster.PARTITIONS];

    String classicMember = "";
    int generation = -1;
    boolean leads;
    List<String> members = List.of();

    String consumerMember = "";
    int memberEpoch;

    Uuid instanceId = Uuid.ZERO_UUID;
    int subscriptionId;

    Conversation(int number) {
        this.number = number;
    }

    /// The classic group of this client; others share it.
    int classicGroup() {
        return number / 2 % (Cluster.GROUPS / 2);
    }

    int consumerGroup() {
        return Cluster.GROUPS / 2 + number / 2 % (Cluster.GROUPS / 2);
    }

    /// The sequence of the next batch, which has `count` records.
    int nextSequence(int topic, int partition, int count) {
        int index = topic * Cluster.PARTITIONS + Math.floorMod(partition, Cluster.PARTITIONS);
        int sequence = sequences[index];
        sequences[index] += count;
        return sequence;
    }

    void onProducerId(long id, short epoch) {
        producerId = id;
        producerEpoch = epoch;
        Arrays.fill(sequences, 0);
    }

    void onSession(int id) {
        if (id != sessionId || id == 0) {
            sessionEpoch = id == 0 ? 0 : 1;
        }
        sessionId = id;
    }
}
