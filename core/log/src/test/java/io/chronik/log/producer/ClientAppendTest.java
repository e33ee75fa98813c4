package io.chronik.log.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.OddBatch;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.CompressionSettings;
import io.chronik.log.disk.Disk;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Whatever throws while a client's batch is looked at is that append's answer; the log is as it was.
class ClientAppendTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));

    @BeforeEach
    void setUp() {
        disk.createDirectories(Path.of("/data/partitions"));
    }

    @Test
    void whateverTheFirstHalfThrowsOnlyFailsThatAppend() {
        List<Throwable> thrown = List.of(
                new IllegalArgumentException("Invalid negative timestamp -5"),
                new ArithmeticException("overflow"),
                new NoClassDefFoundError("org/xerial/snappy/Snappy"),
                new ExceptionInInitializerError("cannot unpack a library"),
                new OutOfMemoryError("a large record"));
        for (Throwable each : thrown) {
            AppendDecision decision = ClientAppend.decide(() -> failing(each));

            assertThat(decision)
                    .isInstanceOfSatisfying(
                            AppendDecision.Skip.class,
                            answer -> assertThat(((Rejected) answer.result()).error())
                                    .isEqualTo(Errors.UNKNOWN_SERVER_ERROR));
        }
    }

    private static AppendDecision failing(Throwable failure) {
        if (failure instanceof Error error) throw error;
        throw (RuntimeException) failure;
    }

    /// Each of these settings, which the catalogue does not let through, makes another step of the first half
    /// throw.
    @Test
    void theLogIsAsItWasWhereverTheFirstHalfThrows() throws Exception {
        List<LogSettings> broken = List.of(
                TestSettings.compression("no such codec"),
                LogSettings.defaults().withCompression(new CompressionSettings("gzip", 99, 9, 3)),
                LogSettings.defaults().withCompression(new CompressionSettings("lz4", -1, 99, 3)),
                TestSettings.segmentBytes(-1).withCompression(new CompressionSettings("gzip", -1, 9, 3)));
        for (LogSettings settings : broken) {
            // Given
            PartitionLog log = logs.open(LogSettings.defaults());
            long end = log.view().endOffset();
            log.configure(settings);

            // When
            AppendResult refused = log.appendAsLeader(batch("lost"), 3, Origin.CLIENT, 2000);

            // Then
            assertThat(refused).isInstanceOf(Rejected.class);
            assertThat(log.view().endOffset()).isEqualTo(end);
            log.configure(LogSettings.defaults());
            assertThat(log.appendAsLeader(batch("kept"), 3, Origin.CLIENT, 2000))
                    .isInstanceOf(Appended.class);
            TestLogs.sync(log);
            logs.stop(log);
        }
        assertThat(TestLogs.readAll(logs.open(LogSettings.defaults()).view(), 0))
                .containsExactly("0=kept", "1=kept", "2=kept", "3=kept");
    }

    private static MemoryRecords batch(String value) {
        return MemoryRecords.readableRecords(OddBatch.at(1000)
                .record(null, value.getBytes(StandardCharsets.UTF_8))
                .build(CompressionType.NONE));
    }

    @Test
    void aSequenceWithoutAProducerMeansNothing() {
        ByteBuffer sent =
                OddBatch.at(1000).record(null, null).producer(-1, 3, 4).build(CompressionType.NONE);

        AppendResult result = logs.open(LogSettings.defaults())
                .appendAsLeader(MemoryRecords.readableRecords(sent), 3, Origin.CLIENT, 2000);

        assertThat(result).isInstanceOf(Appended.class);
    }

    /// The log no longer knows what it holds: that is not the client's fault, and must not look like it.
    @Test
    void aBrokenInvariantOfTheSecondHalfIsThrown() {
        AtomicBoolean broken = new AtomicBoolean();
        Disk wrong = (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (_, method, arguments) -> {
                    Invariant.check(!broken.get(), "the disk is as it was");
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        PartitionLog log = new TestLogs(wrong, Path.of("/data")).open(LogSettings.defaults());
        broken.set(true);

        assertThatThrownBy(() -> log.appendAsLeader(batch("good"), 3, Origin.CLIENT, 2000))
                .isInstanceOf(Invariant.Violation.class);
    }
}
