package io.chronik.queues.redrive;

import io.chronik.base.Lane;
import io.chronik.queues.partition.AcknowledgeResult;
import io.chronik.queues.partition.Acknowledgement;
import io.chronik.queues.partition.Acquisition;
import io.chronik.queues.partition.DeadLetterRange;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.SharePartition;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.queues.partition.stored.StoredLetter;
import io.chronik.queues.partition.stored.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.ApiError;

/// A share partition with its redrive queue, driven as the runtime does. Its own records begin at the end that the
/// source had when it was created, and only its ledger is stored.
final class Leader {
    final SharePartition partition;
    final RedriveQueue queue;
    boolean hasWaitingFetch = true;
    private final RedriveFixture fixture;
    private final Lane lane;
    private final List<Response> responses = new ArrayList<>();
    private boolean isClosed;

    private record Response(AcknowledgeResult.Applied change, List<Errors> errors) {}

    Leader(RedriveFixture fixture, RedriveContext context, String group, int leaderEpoch, QueueSettings settings) {
        this.fixture = fixture;
        this.lane = fixture.lanes.lane();
        this.partition = SharePartition.load(
                StoredState.startingAt(fixture.topics.endOffset(RedriveFixture.JOBS)), 0, settings, 7, lane.nowMs());
        var target = new RedriveQueue.Target(
                group,
                RedriveFixture.JOBS,
                leaderEpoch,
                partition,
                lane,
                this::onChange,
                () -> hasWaitingFetch,
                () -> close(new ApiError(Errors.NOT_LEADER_OR_FOLLOWER)));
        this.queue = new RedriveQueue(context, target, _ -> {});
        run(() -> queue.poll(true));
    }

    /// Redriven jobs, or without any, its own records.
    List<Record> fetch(String member, int maxRecords) {
        List<Record> records = new ArrayList<>();
        for (int reads = 0; reads < 100 && records.isEmpty(); reads++) {
            run(() -> {
                RedriveQueue.Delivery delivery = queue.acquire(member, maxRecords, 1 << 20, true);
                if (delivery != null) delivery.records().records().forEach(records::add);
            });
        }
        if (records.isEmpty()) records.addAll(fetchOwn(member, maxRecords));
        return records;
    }

    List<Record> fetchOwn(String member, int maxRecords) {
        Acquisition acquisition = new Acquisition(member, maxRecords, maxRecords, true);
        run(() -> {
            long offset = partition.nextReadOffset(acquisition, lane.nowMs());
            if (offset >= 0)
                partition.acquire(
                        acquisition,
                        LogRead.of(
                                offset,
                                fixture.topics.from(RedriveFixture.JOBS, offset).buffer(),
                                List.of()),
                        lane.nowMs());
        });
        return acquisition.ranges().stream()
                .flatMap(range -> fixture
                        .topics
                        .records(RedriveFixture.JOBS)
                        .subList((int) range.firstOffset(), (int) range.lastOffset() + 1)
                        .stream())
                .toList();
    }

    /// The result has the response, once there is one.
    List<Errors> acknowledge(String member, Acknowledgement... batches) {
        List<Errors> response = new ArrayList<>();
        run(() -> {
            switch (partition.acknowledge(member, List.of(batches), lane.nowMs())) {
                case AcknowledgeResult.Rejected rejected -> response.add(rejected.error());
                case AcknowledgeResult.Applied change -> responses.add(new Response(change, response));
            }
        });
        return response;
    }

    void run(Runnable event) {
        lane.execute(() -> {
            if (isClosed) return;
            queue.catchUp();
            partition.advance(lane.nowMs());
            event.run();
            partition.nextLedgerWrite().ifPresent(this::write);
            while (partition.nextWrite().isPresent()) partition.onWritten(lane.nowMs());
            respond(partition::isDurable, Errors.NONE);
            for (DeadLetterRange range : partition.takeDeadLetters()) if (range.firstOffset() < 0) queue.copy(range);
        });
    }

    private void write(List<StoredLetter> letters) {
        var _ = queue.store(letters)
                .whenComplete((_, failure) -> run(() -> {
                    partition.onLedgerWriteEnded(failure == null, lane.nowMs());
                    if (failure != null) respond(AcknowledgeResult.Applied::needsLedger, Errors.forException(failure));
                }));
    }

    private void respond(Predicate<AcknowledgeResult.Applied> isDecided, Errors error) {
        for (Response response : responses) if (isDecided.test(response.change)) response.errors.add(error);
        responses.removeIf(response -> !response.errors.isEmpty());
    }

    long waiting() {
        return queue.waiting();
    }

    void onChange() {
        run(() -> {});
    }

    void close(ApiError reason) {
        isClosed = true;
        queue.close();
        respond(_ -> true, reason.error());
    }
}
