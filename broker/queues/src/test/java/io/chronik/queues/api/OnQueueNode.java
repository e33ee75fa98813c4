package io.chronik.queues.api;

import io.chronik.base.Backoff;
import io.chronik.queues.api.QueueNode.Member;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.QueueSettings.Delay;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Gives each test a [QueueNode] and two members.
@SuppressWarnings("NullAway.Init")
abstract class OnQueueNode {
    static final long LOCK_MS = 30_000;

    QueueNode node;
    Member ann;
    Member bob;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = new QueueNode(directory);
        ann = node.member("ann");
        bob = node.member("bob");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    static QueueSettings settings(int window, boolean deadLetters, Backoff backoff, Delay delay, boolean keyOrder) {
        return new QueueSettings(
                LOCK_MS,
                5,
                window,
                QueueSettings.Window.RECORDS,
                true,
                deadLetters,
                backoff,
                delay,
                keyOrder,
                QueueSettings.Limits.DEFAULTS);
    }
}
