package io.chronik.it.crash;

import io.chronik.it.node.Node;
import io.chronik.it.transactions.Copier;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/// An application that copies records exactly once. After an error it continues or restarts, as Kafka's
/// documentation prescribes. Sometimes it restarts without a reason.
final class CopierLoad extends Load {
    private static final int RESTARTED = 50;

    /// Work that is no part of a transaction.
    private static final long LONGEST_PAUSE_NS = 20_000_000;

    /// A client that finds new leaders soon.
    private static final Map<String, Object> SETTINGS = Map.of(
            "request.timeout.ms", 5_000,
            "retry.backoff.ms", 10,
            "retry.backoff.max.ms", 100,
            "reconnect.backoff.ms", 10,
            "reconnect.backoff.max.ms", 100);

    private final Node node;
    private final Copier.Task task;
    private final SplittableRandom random;
    private final Map<String, Object> settings;
    private @Nullable Copier copier;

    CopierLoad(Node node, Copier.Task task, int timeoutMs, long seed) {
        super(task.id());
        this.node = node;
        this.task = task;
        this.random = new SplittableRandom(seed);
        this.settings = new java.util.HashMap<>(SETTINGS);
        settings.put("transaction.timeout.ms", timeoutMs);
        if (task.protocol().equals("classic")) settings.put("session.timeout.ms", 6_000);
    }

    @Override
    void work() {
        while (isRunning()) {
            try {
                if (random.nextInt(RESTARTED) == 0) leave();
                turn();
                LockSupport.parkNanos(random.nextLong(LONGEST_PAUSE_NS));
            } catch (KafkaException | IllegalStateException away) {
                leave();
                backOff();
            }
        }
        leave();
    }

    private void turn() {
        Copier known = copier;
        if (known == null) {
            known = new Copier(node, task, random.nextLong(), settings);
            copier = known;
        }
        try {
            var _ = known.turn();
        } catch (TimeoutException unknown) {
            throw unknown; // Whether it is committed shows when the next producer begins.
        } catch (KafkaException failed) {
            known.abort();
        }
    }

    private void leave() {
        Copier last = copier;
        if (last == null) return;
        copier = null;
        last.close();
    }
}
