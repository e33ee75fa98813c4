package io.chronik.queues.state;

import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.coordinator.share.ShareGroupOffset;

/// The newest leader epochs in the log of the leader that has last read a share partition's state. They give each
/// offset of the state its [LogPosition]. A leader's epochs do not change, so its writes need not repeat them.
///
///     version int8 | leaderEpoch int32 | (epoch int32 | startOffset int64)*
record ReadHistory(int leaderEpoch, List<EpochStart> epochs) {
    static final ReadHistory NONE = new ReadHistory(-1, List.of());

    private static final byte VERSION = 0;

    /// A state that ends before them is placed by its leader epoch.
    private static final int MAX_EPOCHS = 4;

    static ReadHistory of(LeaderState leader) {
        List<EpochStart> all = leader.epochs();
        return new ReadHistory(
                leader.leaderEpoch(), List.copyOf(all.subList(Math.max(0, all.size() - MAX_EPOCHS), all.size())));
    }

    /// False if a coordinator of an older release has let another leader read the state since.
    boolean isOf(ShareGroupOffset state) {
        return leaderEpoch >= 0 && leaderEpoch == state.leaderEpoch();
    }

    /// The position at `offset`, and at the start of each epoch before it. An earlier one can tell exactly what a later
    /// one leaves in doubt.
    List<LogPosition> positionsUpTo(long offset, LogFacts log) {
        List<LogPosition> positions = new ArrayList<>();
        for (int i = 0; i < epochs.size() && epochs.get(i).offset() < offset; i++) {
            long end =
                    i + 1 < epochs.size() ? Math.min(offset, epochs.get(i + 1).offset()) : offset;
            positions.add(new LogPosition(
                    log.topicId(), log.leader().partition(), end, epochs.get(i).epoch()));
        }
        return positions.isEmpty() ? List.of(log.positionInEpoch(offset, leaderEpoch)) : positions;
    }

    byte[] encode() {
        ByteBuffer out =
                ByteBuffer.allocate(5 + 12 * epochs.size()).put(VERSION).putInt(leaderEpoch);
        epochs.forEach(start -> out.putInt(start.epoch()).putLong(start.offset()));
        return out.array();
    }

    /// [#NONE] if it is malformed, or of a later version.
    static ReadHistory decode(ByteBuffer in) {
        try {
            if (in.get() != VERSION) return NONE;
            int leaderEpoch = in.getInt();
            List<EpochStart> epochs = new ArrayList<>();
            while (in.hasRemaining()) epochs.add(new EpochStart(in.getInt(), in.getLong()));
            return new ReadHistory(leaderEpoch, epochs);
        } catch (BufferUnderflowException truncated) {
            return NONE;
        }
    }
}
