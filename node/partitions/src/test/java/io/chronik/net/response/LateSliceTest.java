package io.chronik.net.response;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.read.LogSlice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.FileRegion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A response whose records are read from their file a minute after they were verified.
class LateSliceTest {
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final PartitionLog log;
    private final Path segment;
    private long nowNs;

    LateSliceTest(@TempDir Path data) throws IOException {
        Files.createDirectories(data.resolve("partitions"));
        TestLogs logs = new TestLogs(new FileDisk(), data);
        log = logs.open(LogSettings.defaults());
        for (int i = 0; i < 2; i++)
            log.appendAsLeader(Batches.of(1_000, "x".repeat(20_000)), 1, PartitionLog.Origin.CLIENT, 2_000);
        segment = logs.segment(0);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void intactRecordsArrive(boolean zeroCopy) throws IOException {
        sendLate(response(zeroCopy, 0));

        assertThat(received.toByteArray()).isEqualTo(Files.readAllBytes(segment));
    }

    /// The byte 7 is in the base offset, 15 in the leader epoch, and 30,000 in a record.
    @ParameterizedTest
    @CsvSource({"true, 0, 7", "true, 3, 15", "true, 0, 30000", "false, 0, 7", "false, 3, 30000"})
    void theResponseStaysIncompleteIfTheDiskHasOtherBytes(boolean zeroCopy, int fieldBytes, int flipped)
            throws IOException {
        // Given
        ResponseChunks response = response(zeroCopy, fieldBytes);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[flipped] ^= 4;
        Files.write(segment, bytes);

        // When
        assertThatThrownBy(() -> sendLate(response)).hasMessageContaining("changed during a read");

        // Then
        assertThat(received.size()).isLessThan(bytes.length + fieldBytes);
        assertThat(log.view().damaged()).isTrue();
    }

    private ResponseChunks response(boolean zeroCopy, int fieldBytes) {
        LogSlice slice = log.view().read(0, 2, 1 << 20, true);
        return new ResponseChunks(
                Unpooled.wrappedBuffer(new byte[fieldBytes]),
                new ArrayDeque<>(List.of(new ResponseChunks.Insertion(0, slice))),
                slice.sizeBytes() + fieldBytes,
                zeroCopy,
                () -> nowNs);
    }

    private void sendLate(ResponseChunks response) throws IOException {
        nowNs += TimeUnit.MINUTES.toNanos(1);
        try {
            while (!response.isEndOfInput()) {
                Object chunk = response.readChunk(ByteBufAllocator.DEFAULT);
                if (chunk instanceof FileRegion region) {
                    assertThat(response.readChunk(ByteBufAllocator.DEFAULT)).isNull();
                    while (region.transferred() < region.count())
                        region.transferTo(Channels.newChannel(received), region.transferred());
                    region.release();
                } else if (chunk instanceof ByteBuf bytes) {
                    bytes.readBytes(received, bytes.readableBytes()).release();
                }
            }
        } finally {
            response.close();
        }
    }
}
