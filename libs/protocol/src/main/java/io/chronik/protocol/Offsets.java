package io.chronik.protocol;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/// Looks up offsets with ListOffsets requests, and resolves a [StartPoint] to offsets.
public final class Offsets {
    private final Admin admin;
    private final ListOffsetsOptions options;

    public Offsets(Admin admin, IsolationLevel isolation) {
        this.admin = admin;
        this.options = new ListOffsetsOptions(isolation);
    }

    /// The first offset that exists, per partition.
    public Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return lookUp(partitions, OffsetSpec.earliest());
    }

    /// The exclusive end offset of each partition, for the isolation level.
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return lookUp(partitions, OffsetSpec.latest());
    }

    /// Like [#ends], but omits partitions whose lookup fails, such as those of deleted topics.
    public Map<TopicPartition, Long> endsOfExisting(Collection<TopicPartition> partitions) {
        return lookUpEach(existing(partitions), OffsetSpec.latest());
    }

    /// Resolves `point` in each partition. An offset outside the log moves to the nearer end.
    public Map<TopicPartition, Long> of(StartPoint point, Collection<TopicPartition> partitions) {
        return switch (point) {
            case StartPoint.Start() -> starts(partitions);
            case StartPoint.End() -> ends(partitions);
            case StartPoint.At(long offset) -> clamp(partitions, end -> offset);
            case StartPoint.BeforeEnd(long count) -> clamp(partitions, end -> end - count);
            case StartPoint.Since(long timestampMs) -> since(timestampMs, partitions);
        };
    }

    /// `wanted` computes the offset from a partition's end offset.
    private Map<TopicPartition, Long> clamp(Collection<TopicPartition> partitions, Function<Long, Long> wanted) {
        Map<TopicPartition, Long> ends = ends(partitions);
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>(starts(partitions));
        offsets.replaceAll((partition, start) -> {
            long end = Math.max(start, ends.getOrDefault(partition, start));
            return Math.clamp(wanted.apply(end), start, end);
        });
        return offsets;
    }

    /// Uses the end offset for a partition with no record at or after the timestamp.
    private Map<TopicPartition, Long> since(long timestampMs, Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> offsets = lookUp(partitions, OffsetSpec.forTimestamp(timestampMs));
        Map<TopicPartition, Long> ends = ends(partitions);
        offsets.replaceAll((partition, offset) -> offset < 0 ? ends.getOrDefault(partition, 0L) : offset);
        return offsets;
    }

    private Map<TopicPartition, Long> lookUp(Collection<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, ListOffsetsResultInfo> responses = AdminResults.await(
                admin.listOffsets(request(partitions, spec), options).all());
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        partitions.forEach(partition -> {
            ListOffsetsResultInfo info = responses.get(partition);
            if (info != null) {
                offsets.put(partition, info.offset());
            }
        });
        return offsets;
    }

    /// Filters out missing topics, for which the client would retry until its timeout.
    private List<TopicPartition> existing(Collection<TopicPartition> partitions) {
        var topics = AdminResults.await(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        return partitions.stream().filter(p -> topics.contains(p.topic())).toList();
    }

    /// Looks up the offsets for partitions that are known to exist, which saves listing all topics. Omits those whose
    /// lookup fails.
    public Map<TopicPartition, Long> lookUpEach(Collection<TopicPartition> partitions, OffsetSpec spec) {
        ListOffsetsResult responses = admin.listOffsets(request(partitions, spec), options);
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                offsets.put(
                        partition,
                        AdminResults.await(responses.partitionResult(partition)).offset());
            } catch (Failure e) {
                // Omit this partition, so that the caller can show the others.
            }
        }
        return offsets;
    }

    private static Map<TopicPartition, OffsetSpec> request(Collection<TopicPartition> partitions, OffsetSpec spec) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> spec));
    }
}
