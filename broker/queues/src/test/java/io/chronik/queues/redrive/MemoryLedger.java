package io.chronik.queues.redrive;

import io.chronik.metadata.ClusterImage;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.StoredLetter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.share.SharePartitionKey;

/// The ledger of one dead-letter partition, without its topic. It exists from the first redrive on.
public final class MemoryLedger {
    /// The way from a node to the ledger, which can delay or lose a request or its response.
    public interface Route {
        <T> CompletionStage<T> carry(Supplier<T> request);
    }

    private final TopicIdPartition letters;
    private final Ledger ledger = new Ledger();
    private final List<RedriveQueue> queues = new ArrayList<>();
    private boolean exists;

    public MemoryLedger(TopicIdPartition letters) {
        this.letters = letters;
    }

    /// For one node.
    public RedriveQueue.Factory factory(
            DeadLetters deadLetters, KeptReads memory, Supplier<ClusterImage> images, Route route) {
        var context = new RedriveContext(
                new Client(route),
                deadLetters,
                _ -> Optional.of(letters),
                _ -> Optional.empty(),
                _ -> Optional.empty(),
                images,
                memory);
        return target -> {
            RedriveQueue queue = new RedriveQueue(context, target, queues::remove);
            queues.add(queue);
            queue.poll(true);
            return queue;
        };
    }

    /// Returns the letter at `offset` to its share partition, and wakes the leaders.
    public void redrive(SharePartitionKey key, long offset) {
        exists = true;
        LetterId letter = new LetterId(letters.topicId(), letters.partition(), offset);
        var candidates = List.of(new LedgerRequest.Candidate(queueOf(key), letter, false));
        var logs = new LetterLogs(ClusterImage.EMPTY, _ -> Optional.empty());
        commit(ledger.decide(new LedgerRequest.Return(candidates, letter.at(0), 1, false), logs));
        List.copyOf(queues).forEach(queue -> queue.wake(letter));
    }

    /// Takes back the unfinished letters of a share partition, as before its reset.
    public void withdraw(SharePartitionKey key) {
        for (List<Ledger.Change> changes; !(changes = ledger.withoutUnfinished(queueOf(key))).isEmpty(); )
            commit(new Ledger.Decision(changes, new LedgerResponse.Exchanged(List.of(), 0)));
    }

    /// The letters of a share partition that are returned and not finished.
    public List<StoredLetter> unfinished(SharePartitionKey key) {
        var all = new LedgerRequest.Exchange(
                queueOf(key), Integer.MAX_VALUE, List.of(), Integer.MAX_VALUE, Optional.empty());
        return ((LedgerResponse.Exchanged) ledger.decide(all).response()).taken();
    }

    private static QueueId queueOf(SharePartitionKey key) {
        return new QueueId(key.groupId(), key.topicId(), key.partition());
    }

    private LedgerResponse commit(Ledger.Decision decision) {
        for (Ledger.Change change : decision.changes()) {
            SimpleRecord stored = LedgerCodec.encode(change, 0);
            ledger.apply(LedgerCodec.decode(stored.key(), stored.value()));
        }
        return decision.response();
    }

    private final class Client implements LedgerClient {
        private final Route route;

        Client(Route route) {
            this.route = route;
        }

        @Override
        public boolean exists() {
            return exists;
        }

        @Override
        public CompletionStage<LedgerResponse> send(LedgerRequest request) {
            return route.carry(() -> commit(ledger.decide((LedgerRequest.Exchange) request)));
        }
    }
}
