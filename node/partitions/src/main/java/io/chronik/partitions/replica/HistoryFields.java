package io.chronik.partitions.replica;

import io.chronik.base.Tags;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.config.StateFormat;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ProducerSnapshot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// The leader's [LogHistory] as tagged fields of a response to a follower. A part that is empty has no field, and
/// older releases ignore those that they do not know.
///
///     epochs: (epoch int32 | startOffset int64)*
final class HistoryFields {
    private static final int START_BYTES = Integer.BYTES + Long.BYTES;

    private HistoryFields() {}

    /// Call it last, because it also sorts the tags, which must ascend.
    static PartitionData add(PartitionData response, LogHistory history, StateFormat format) {
        if (history.equals(LogHistory.NONE)) return response;
        List<RawTaggedField> fields = response.unknownTaggedFields();
        if (!history.level().equals(CompactionLevel.NONE)) CompactionFields.add(response, history.level());
        if (!history.epochs().starts().isEmpty())
            fields.add(new RawTaggedField(Tags.LEADER_EPOCHS, encode(history.epochs())));
        history.producers()
                .ifPresent(known -> fields.add(new RawTaggedField(
                        Tags.PRODUCER_STATE, known.encode(format).array())));
        fields.sort(Comparator.comparingInt(RawTaggedField::tag));
        return response;
    }

    static LogHistory in(PartitionData response) {
        if (response.unknownTaggedFields().isEmpty()) return LogHistory.NONE;
        return new LogHistory(
                find(response, Tags.LEADER_EPOCHS).map(HistoryFields::decode).orElse(LeaderEpochHistory.EMPTY),
                CompactionFields.levelIn(response),
                find(response, Tags.PRODUCER_STATE).flatMap(ProducerSnapshot::decode));
    }

    private static byte[] encode(LeaderEpochHistory epochs) {
        ByteBuffer out = ByteBuffer.allocate(epochs.starts().size() * START_BYTES);
        for (LeaderEpochHistory.Start start : epochs.starts())
            out.putInt(start.epoch()).putLong(start.startOffset());
        return out.array();
    }

    private static LeaderEpochHistory decode(ByteBuffer in) {
        List<LeaderEpochHistory.Start> starts = new ArrayList<>();
        while (in.remaining() >= START_BYTES) starts.add(new LeaderEpochHistory.Start(in.getInt(), in.getLong()));
        return new LeaderEpochHistory(starts);
    }

    private static Optional<ByteBuffer> find(PartitionData response, int tag) {
        return response.unknownTaggedFields().stream()
                .filter(field -> field.tag() == tag)
                .findFirst()
                .map(field -> ByteBuffer.wrap(field.data()));
    }
}
