package io.chronik.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.read.LogView;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadDuringSwapTest {
    private Runnable afterRename = () -> {};

    @Test
    void aReadOfAReplacedFileWaitsForItsSuccessor(@TempDir Path data) throws Exception {
        // Given
        Files.createDirectories(data.resolve("partitions"));
        TestLogs logs = new TestLogs(watched(new FileDisk()), data);
        PartitionLog log = logs.open(TestSettings.compacted(1 << 20));
        for (String value : List.of("old", "new")) {
            var batch = MemoryRecords.withRecords(Compression.NONE, Batches.record(1_000, "key", value));
            log.appendAsLeader(batch, 1, PartitionLog.Origin.CLIENT, 2_000);
        }
        TestLogs.sync(log);
        log.roll();
        Compaction compaction =
                log.compaction().prepare(2, Long.MAX_VALUE, 3_000).orElseThrow();
        compaction.run();
        for (int i = 0; i < 2; i++) logs.openFiles().sweep();
        LogView before = log.view();
        FutureTask<List<String>> read = new FutureTask<>(() -> TestLogs.readAll(before, 0));

        // When
        afterRename = () -> {
            Thread reader = Thread.ofPlatform().start(read);
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> read.isDone() || reader.getState() == Thread.State.BLOCKED);
        };
        log.compaction().complete(compaction);

        // Then
        assertThat(read.get()).containsExactly("1=new");
        log.close();
    }

    private Disk watched(Disk real) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (_, method, args) -> {
                    try {
                        Object result = method.invoke(real, args);
                        if (method.getName().equals("rename")
                                && args[1].toString().endsWith(".log.deleted")) afterRename.run();
                        return result;
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause() instanceof IOException cause ? cause : failure;
                    }
                });
    }
}
