package io.chronik.server.recovery;

import io.chronik.metadata.controller.recovery.TransactionOutcomes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongBiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// The record formats of the internal topics, which belong to the features. A method may throw a `RuntimeException` for
/// a record that it cannot parse, and may consume its buffers.
public record InternalFormats(Offsets offsets, Transactions transactions, ShareStates shareStates) {

    /// `__consumer_offsets`
    public interface Offsets {
        record Key(String group, TopicPartition partition) {}

        /// `topicId` is zero, and `leaderEpoch` -1, if it was not recorded.
        record Commit(long offset, Uuid topicId, int leaderEpoch, long timeMs) {}

        /// Empty for a record that is not an offset commit.
        Optional<Key> key(ByteBuffer key);

        Commit commit(ByteBuffer value);

        /// The same commit with another offset, and without a leader epoch.
        ByteBuffer withOffset(ByteBuffer value, long offset);
    }

    /// `__consumer_offsets` in a restore from a backup, after which no client of the old cluster returns.
    public interface Groups extends Offsets {
        /// Like [#withOffset], as if committed at `nowMs`, so that it does not expire before its group is back.
        ByteBuffer renewed(ByteBuffer value, long offset, long nowMs);

        /// The key of the same group and partition under another topic name.
        ByteBuffer withTopic(ByteBuffer key, String topic);

        /// The records that remove all members from their groups, given the newest value of every key.
        List<SimpleRecord> removeMembers(Map<ByteBuffer, ByteBuffer> state, long nowMs);
    }

    /// `__transaction_state`
    public interface Transactions {
        TransactionOutcomes.CoordinatorState state(ByteBuffer key, ByteBuffer value);
    }

    /// `__share_group_state`, in which a state is a snapshot and the updates after it.
    public interface ShareStates {
        /// @param reachedOffset the offset after the last one that the state mentioned
        /// @param snapshot makes the state end at the end of its partition
        record Rewind(String group, Uuid topicId, int partition, long reachedOffset, SimpleRecord snapshot) {}

        /// The states that mention offsets beyond their partition's end.
        ///
        /// @param records all of one partition of the topic, in order. Those that cannot be parsed are skipped.
        /// @param endOffsets `Long.MAX_VALUE` for a partition that is to be left alone
        List<Rewind> rewind(List<SimpleRecord> records, ToLongBiFunction<Uuid, Integer> endOffsets, long nowMs);
    }
}
