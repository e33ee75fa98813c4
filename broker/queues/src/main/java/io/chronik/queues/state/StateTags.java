package io.chronik.queues.state;

import io.chronik.api.history.LogFacts;
import io.chronik.base.Tags;
import io.chronik.net.peer.TaggedFields;
import io.chronik.protocol.extension.MalformedMessage;
import io.chronik.protocol.extension.RecordCodec;
import io.chronik.queues.partition.stored.StateExtension;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;

/// What Chronik adds to the share coordinator's messages and records. All are tagged fields, which Kafka's code
/// skips.
final class StateTags {
    /// A [CallOrder.Stamp], in the reads and writes of a partition's leader: `coordinatorEpoch int32 | sequence int64`.
    private static final int STAMP = Tags.SHARE_STAMP;

    /// An encoded [StateExtension]: a change in a write and in an update record, and the whole state in a read's
    /// result and in a snapshot record.
    private static final int EXTENSION = Tags.SHARE_EXTENSION;

    /// The state epoch that an initialization is meant to replace, as an int32; 0 for no state.
    private static final int REPLACED_EPOCH = Tags.SHARE_REPLACED_EPOCH;

    /// The tag of an offset, as an int64, in a summary's request. If the state starts below it, the result has this
    /// field too, with all that a read would return, in version 0.
    private static final int PEEK = Tags.SHARE_PEEK;

    /// The tag of a leader's [LogFacts], as JSON, in its read. In a record, an encoded [ReadHistory].
    private static final int HISTORY = Tags.SHARE_HISTORY;

    private static final int STAMP_BYTES = Integer.BYTES + Long.BYTES;

    private StateTags() {}

    /// Tags must ascend, so this comes before [#withExtension].
    static <M extends Message> M withStamp(M message, CallOrder.Stamp stamp) {
        byte[] bytes = ByteBuffer.allocate(STAMP_BYTES)
                .putInt(stamp.coordinatorEpoch())
                .putLong(stamp.sequence())
                .array();
        return TaggedFields.add(message, STAMP, bytes);
    }

    /// Empty for a request of a client.
    static Optional<CallOrder.Stamp> stampOf(Message message) {
        return field(message, STAMP)
                .filter(bytes -> bytes.length == STAMP_BYTES)
                .map(ByteBuffer::wrap)
                .map(bytes -> new CallOrder.Stamp(bytes.getInt(), bytes.getLong()));
    }

    static <M extends Message> M withReplacedEpoch(M message, int stateEpoch) {
        byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(stateEpoch).array();
        return TaggedFields.add(message, REPLACED_EPOCH, bytes);
    }

    /// Empty for a request of a client.
    static Optional<Integer> replacedEpochOf(Message message) {
        return field(message, REPLACED_EPOCH)
                .filter(bytes -> bytes.length == Integer.BYTES)
                .map(bytes -> ByteBuffer.wrap(bytes).getInt());
    }

    static <M extends Message> M withExtension(M message, StateExtension extension) {
        return extension.isNone() ? message : TaggedFields.add(message, EXTENSION, extension.encode());
    }

    /// @throws InvalidRequestException if the extension is malformed, or of a later version
    static StateExtension extensionOf(Message message) {
        try {
            return field(message, EXTENSION).map(StateExtension::decode).orElse(StateExtension.NONE);
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException(
                    "The extension of a share partition's state is unreadable: " + e.getMessage(), e);
        }
    }

    /// This comes after [#withExtension].
    static <M extends Message> M withHistory(M record, ReadHistory history) {
        return history.equals(ReadHistory.NONE) ? record : TaggedFields.add(record, HISTORY, history.encode());
    }

    static Optional<ReadHistory> historyOf(Message record) {
        return TaggedFields.find(record, HISTORY).map(ReadHistory::decode);
    }

    static <M extends Message> M withFacts(M read, Optional<LogFacts> log) {
        log.ifPresent(facts -> TaggedFields.add(read, HISTORY, RecordCodec.write(LogFacts.class, facts)));
        return read;
    }

    /// Empty for a request of a client, or of an older release.
    static Optional<LogFacts> factsOf(Message read) {
        try {
            return field(read, HISTORY).map(json -> RecordCodec.readResponse(LogFacts.class, json));
        } catch (MalformedMessage e) {
            throw new InvalidRequestException("The state of the leader's log is unreadable: " + e.getMessage(), e);
        }
    }

    static <M extends Message> M withPeekEnd(M request, long endOffset) {
        return TaggedFields.addLong(request, PEEK, endOffset);
    }

    static Optional<Long> peekEndOf(Message request) {
        return TaggedFields.findLong(request, PEEK);
    }

    static void addState(Message summary, ReadShareGroupStateResponseData.PartitionResult state) {
        TaggedFields.add(
                summary,
                PEEK,
                MessageUtil.toByteBufferAccessor(state, (short) 0).buffer().array());
    }

    static Optional<ReadShareGroupStateResponseData.PartitionResult> stateOf(Message summary) {
        return field(summary, PEEK)
                .map(bytes -> new ReadShareGroupStateResponseData.PartitionResult(
                        new ByteBufferAccessor(ByteBuffer.wrap(bytes)), (short) 0));
    }

    private static Optional<byte[]> field(Message message, int tag) {
        return TaggedFields.find(message, tag).map(ByteBuffer::array);
    }
}
