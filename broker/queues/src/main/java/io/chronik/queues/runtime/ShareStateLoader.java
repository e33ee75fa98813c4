package io.chronik.queues.runtime;

import io.chronik.api.history.LogFacts;
import io.chronik.api.request.ErrorMapping;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView.TimestampAndOffset;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.queues.partition.stored.StoredState;
import io.chronik.queues.state.StateStore;
import io.chronik.replication.PartitionView;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// Reads the stored state of a share partition, until that succeeds or cannot succeed. If the state has no start
/// offset yet, it applies `share.auto.offset.reset`. It runs on the share partition's lane, and calls its owner
/// only in events of its own.
final class ShareStateLoader {
    private static final long RETRY_MS = 100;
    private static final long CATCH_UP_POLL_MS = 10;
    private static final String BY_DURATION = "by_duration:";

    private final Leadership leadership;
    private final RuntimeContext context;
    private final SharePartitionLeader owner;
    private boolean cancelled;

    ShareStateLoader(Leadership leadership, SharePartitionLeader owner) {
        this.leadership = leadership;
        this.context = leadership.context();
        this.owner = owner;
    }

    void start() {
        Optional<LogFacts> log = LogFacts.ofLocalLog(context.partitions().image(), leadership.replica())
                .filter(facts -> facts.leader().leaderEpoch() == leadership.leaderEpoch());
        if (log.isEmpty()) {
            onLane(() -> owner.close(SharePartitionLeader.NOT_LEADER));
            return;
        }
        var _ = context.store()
                .read(leadership.key(), leadership.leaderEpoch(), log)
                .whenComplete(
                        (read, failure) -> onLane(failure == null ? () -> resolve(read) : () -> onFailed(failure)));
    }

    void cancel() {
        cancelled = true;
    }

    private void onFailed(Throwable failure) {
        ApiError error = StoreErrors.forClient(failure);
        if (error.error() == Errors.COORDINATOR_NOT_AVAILABLE) {
            after(RETRY_MS, this::start);
            owner.onLoadDelayed(error);
        } else {
            owner.close(error);
        }
    }

    /// A new leader's high watermark is too low until its followers have fetched, so only `earliest` needs no wait.
    private void resolve(StateStore.Read read) {
        PartitionView view = leadership.replica().view();
        String reset = leadership.config().get().offsetReset().toLowerCase(Locale.ROOT);
        if (read.state().startOffset() != StoredState.NO_START_OFFSET || reset.equals("earliest")) {
            owner.onLoaded(read, view.startOffset());
        } else if (!view.servesLatest()) {
            after(CATCH_UP_POLL_MS, () -> resolve(read));
            owner.onLoadDelayed(new ApiError(Errors.OFFSET_NOT_AVAILABLE, null));
        } else if (reset.startsWith(BY_DURATION)) {
            long sinceMs = timeBefore(context.clock().nowMs(), reset.substring(BY_DURATION.length()));
            context.diskReaders().execute(() -> onLane(lookUp(read, view, sinceMs)));
        } else {
            owner.onLoaded(read, view.highWatermark());
        }
    }

    /// A duration that is too long, or that an earlier release has stored unchecked, skips no record.
    private static long timeBefore(long nowMs, String duration) {
        try {
            return nowMs - Math.clamp(Duration.parse(duration).toMillis(), 0, Math.max(0, nowMs));
        } catch (DateTimeParseException | ArithmeticException unusable) {
            return 0;
        }
    }

    /// Blocks on the disk. Returns the event that reports the result.
    private Runnable lookUp(StateStore.Read read, PartitionView view, long sinceMs) {
        try {
            long offset = view.whole()
                    .firstAtOrAfter(sinceMs, view.highWatermark())
                    .map(TimestampAndOffset::offset)
                    .orElse(view.highWatermark());
            return () -> owner.onLoaded(read, offset);
        } catch (NotLoaded loading) {
            return () -> {
                var _ = loading.ready().whenComplete((_, _) -> onLane(() -> resolve(read)));
            };
        } catch (LogDamaged | LogFailure failure) {
            return () -> owner.close(new ApiError(ErrorMapping.of(failure), null));
        }
    }

    private void onLane(Runnable event) {
        leadership.lane().execute(() -> {
            if (!cancelled) event.run();
        });
    }

    private void after(long delayMs, Runnable event) {
        var _ = leadership.lane().after(delayMs, () -> onLane(event));
    }
}
