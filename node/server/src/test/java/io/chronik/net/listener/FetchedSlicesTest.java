package io.chronik.net.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeSettings;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.NotLoaded;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ClientRequest;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.NetworkSettings;
import io.chronik.net.NoLeaks;
import io.chronik.net.RawClient;
import io.chronik.net.RequestHandler;
import io.chronik.net.response.ResponseEncoder;
import io.chronik.net.response.SliceRecords;
import io.chronik.net.transport.EventLoops;
import io.chronik.tls.ListenerTls;
import io.chronik.tls.TestCa;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Fetch replies made of log slices: bytes arrive exactly, and every slice is closed exactly once.
@ExtendWith(NoLeaks.class)
@Tag("slow")
class FetchedSlicesTest {
    private static final FetchRequest FETCH = new FetchRequest(new FetchRequestData(), (short) 12);
    private static final int FILE_BYTES = 4 << 20;

    @TempDir
    Path directory;

    private final byte[] file = new byte[FILE_BYTES];
    private FileChannel channel;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger closedTwice = new AtomicInteger();

    private final AtomicLong copiedBytes = new AtomicLong();

    @BeforeEach
    void write() throws IOException {
        new Random(1).nextBytes(file);
        Path path = directory.resolve("segment");
        Files.write(path, file);
        channel = FileChannel.open(path, StandardOpenOption.READ);
    }

    @AfterEach
    void everySliceIsClosedOnce() throws IOException {
        Awaitility.await().untilAtomic(open, org.hamcrest.Matchers.is(0));
        assertThat(closedTwice).hasValue(0);
        assertThat(channel.isOpen()).isTrue();
        channel.close();
    }

    private final class Slice implements LogSlice {
        private final int position;
        private final int sizeBytes;
        private final boolean hasChannel;
        private boolean lends;
        private boolean isEvictable;
        private final AtomicInteger loadedBytes = new AtomicInteger(Integer.MAX_VALUE);
        private ByteBuffer lent = ByteBuffer.allocate(0);
        private final AtomicInteger closes = new AtomicInteger();

        Slice(int position, int sizeBytes, boolean hasChannel) {
            this.position = position;
            this.sizeBytes = sizeBytes;
            this.hasChannel = hasChannel;
            open.incrementAndGet();
        }

        @Override
        public int sizeBytes() {
            return sizeBytes;
        }

        @Override
        public long baseOffset() {
            return 0;
        }

        @Override
        public long filePosition() {
            return position;
        }

        @Override
        public Optional<FileChannel> channel() {
            return hasChannel ? Optional.of(channel) : Optional.empty();
        }

        @Override
        public LogSlice part(int from, int partBytes, long baseOffset) {
            return new Slice(position + from, partBytes, hasChannel);
        }

        /// Two views, which turn to zeros when the slice is closed, as recycled memory changes.
        @Override
        public List<ByteBuffer> lend() {
            if (!lends) return List.of();
            lent = ByteBuffer.allocateDirect(sizeBytes).put(copy());
            return List.of(lent.slice(0, sizeBytes / 3), lent.slice(sizeBytes / 3, sizeBytes - sizeBytes / 3));
        }

        @Override
        public void copyTo(int from, ByteBuffer target) throws IOException {
            int loaded = loadedBytes.get();
            if (from + target.remaining() > loaded) {
                target.put(file, position + from, loaded - from);
                // Not on the common pool, which tests that run at the same time may block.
                throw new NotLoaded(CompletableFuture.runAsync(
                        () -> loadedBytes.compareAndSet(loaded, loaded + 50_001), Thread::startVirtualThread));
            }
            copiedBytes.addAndGet(target.remaining());
            LogSlice.super.copyTo(from, target);
        }

        @Override
        public LogSlice forSlowPeer() {
            if (isEvictable) loadedBytes.set(0);
            return this;
        }

        @Override
        public ByteBuffer copy() {
            return ByteBuffer.wrap(file, position, Math.min(sizeBytes, FILE_BYTES - position));
        }

        @Override
        public void close() {
            if (closes.incrementAndGet() > 1) closedTwice.incrementAndGet();
            lent.put(0, new byte[lent.capacity()]);
            open.decrementAndGet();
        }
    }

    private FetchResponse response(org.apache.kafka.common.record.internal.BaseRecords... records) {
        FetchableTopicResponse topic = new FetchableTopicResponse().setTopic("t");
        for (int i = 0; i < records.length; i++)
            topic.partitions()
                    .add(new PartitionData()
                            .setPartitionIndex(i)
                            .setHighWatermark(9)
                            .setRecords(records[i]));
        return FetchResponse.of(new FetchResponseData().setResponses(new ArrayList<>(List.of(topic))));
    }

    private SliceRecords slice(int position, int sizeBytes, boolean hasChannel) {
        return new SliceRecords(new Slice(position, sizeBytes, hasChannel));
    }

    private SliceRecords lending(int position, int sizeBytes) {
        Slice slice = new Slice(position, sizeBytes, false);
        slice.lends = true;
        return new SliceRecords(slice);
    }

    private static byte[] bytes(PartitionData partition) {
        ByteBuffer buffer = ((MemoryRecords) partition.records()).buffer();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    private byte[] part(int position, int sizeBytes) {
        return Arrays.copyOfRange(file, position, position + sizeBytes);
    }

    @Test
    void slicesArriveByteForByteBetweenOtherRecords() throws Exception {
        MemoryRecords memory = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {1}));
        RequestHandler handler = request -> request.reply(response(
                slice(1000, 3_000_000, true),
                memory,
                slice(7, 0, true),
                slice(5, 70_000, false),
                slice(4_000_000, 190_000, true),
                MemoryRecords.EMPTY));
        for (boolean epoll : new boolean[] {true, false}) {
            try (TestServer server = new TestServer(EventLoops.start(1, epoll), NetworkSettings.defaults(), handler);
                    RawClient client = server.client()) {
                for (int i = 0; i < 3; i++) {
                    // When
                    client.send(FETCH, i);
                    FetchResponse got = (FetchResponse) client.receive(FETCH, i);
                    // Then
                    List<PartitionData> parts = got.data().responses().get(0).partitions();
                    assertThat(bytes(parts.get(0))).isEqualTo(part(1000, 3_000_000));
                    assertThat(((MemoryRecords) parts.get(1).records()).buffer())
                            .isEqualTo(memory.buffer());
                    assertThat(bytes(parts.get(2))).isEmpty();
                    assertThat(bytes(parts.get(3))).isEqualTo(part(5, 70_000));
                    assertThat(bytes(parts.get(4))).isEqualTo(part(4_000_000, 190_000));
                    assertThat(parts.get(5).highWatermark()).isEqualTo(9);
                }
            }
        }
    }

    @Test
    void aResponseWaitsForRecordsThatWereEvicted() throws Exception {
        Slice evicted = new Slice(11, 1_000_000, false);
        evicted.isEvictable = true;
        RequestHandler handler = request -> request.reply(
                request.header().correlationId() == 0
                        ? response(new SliceRecords(evicted), slice(5, 70_000, true))
                        : response(slice(3, 10, false)));
        try (TestServer server = new TestServer(NetworkSettings.defaults(), handler);
                RawClient client = server.client()) {
            // When
            client.send(FETCH, 0);
            client.send(FETCH, 1);
            // Then
            FetchResponse got = (FetchResponse) client.receive(FETCH, 0);
            List<PartitionData> parts = got.data().responses().getFirst().partitions();
            assertThat(bytes(parts.get(0))).isEqualTo(part(11, 1_000_000));
            assertThat(bytes(parts.get(1))).isEqualTo(part(5, 70_000));
            assertThat(client.receive(FETCH, 1)).isInstanceOf(FetchResponse.class);
            assertThat(evicted.loadedBytes).hasValue(20 * 50_001);
        }
    }

    @Test
    void aShortResponseIsOneBufferWithItsSlicesClosed() {
        // Given
        FetchResponse response = response(slice(3, 20_000, true), slice(0, 0, true), slice(9, 12_000, true));
        // When
        ResponseEncoder.Encoded encoded =
                ResponseEncoder.forChannel(header(), response, (short) 12, new EmbeddedChannel(), true);
        // Then
        assertThat(open).hasValue(0);
        ByteBuf frame = (ByteBuf) encoded.message();
        assertThat(frame.readableBytes()).isEqualTo(encoded.sizeBytes());
        FetchResponse got = (FetchResponse)
                AbstractResponse.parseResponse(frame.skipBytes(4).nioBuffer(), header());
        List<PartitionData> partitions = got.data().responses().get(0).partitions();
        assertThat(bytes(partitions.get(0))).isEqualTo(part(3, 20_000));
        assertThat(bytes(partitions.get(2))).isEqualTo(part(9, 12_000));
        frame.release();
    }

    @Test
    void anyMixOfCopiedLentAndSentSlicesArrivesExactly() throws Exception {
        for (boolean epoll : new boolean[] {true, false}) {
            RequestHandler handler = request -> {
                Random random = new Random(request.header().correlationId());
                request.reply(response(Arrays.stream(sizes(random))
                        .mapToObj(size ->
                                random.nextBoolean() ? lending(size, size) : slice(size, size, random.nextBoolean()))
                        .toArray(SliceRecords[]::new)));
            };
            try (TestServer server = new TestServer(EventLoops.start(1, epoll), NetworkSettings.defaults(), handler);
                    RawClient client = new RawClient(server.listener.address(), 65_536)) {
                // When
                for (int seed = 0; seed < 20; seed++) client.send(FETCH, seed);
                // Then
                for (int seed = 0; seed < 20; seed++) {
                    FetchResponse got = (FetchResponse) client.receive(FETCH, seed);
                    List<PartitionData> parts =
                            got.data().responses().getFirst().partitions();
                    int[] sizes = sizes(new Random(seed));
                    assertThat(parts).hasSameSizeAs(sizes);
                    for (int i = 0; i < sizes.length; i++)
                        assertThat(Arrays.mismatch(bytes(parts.get(i)), part(sizes[i], sizes[i])))
                                .as("seed %d, slice %d", seed, i)
                                .isEqualTo(-1);
                }
            }
        }
    }

    private static int[] sizes(Random random) {
        return random.ints(1 + random.nextInt(30), 0, 20)
                .map(bits -> random.nextInt(1 << bits))
                .toArray();
    }

    @Test
    void largeSlicesInMemoryGoOutInOneWriteWithoutACopy() {
        // Given
        EmbeddedChannel socket = new EmbeddedChannel();
        FetchResponse response = response(lending(0, 200_000), lending(1, 100), lending(2, 300_000));
        ResponseEncoder.Encoded encoded = ResponseEncoder.forChannel(header(), response, (short) 12, socket, true);
        // When
        socket.writeOutbound(encoded.message());
        // Then
        ByteBuf written = socket.readOutbound();
        assertThat(written.readableBytes()).isEqualTo(encoded.sizeBytes());
        assertThat(copiedBytes).hasValue(100);
        assertThat(open).hasValue(2);
        written.release();
    }

    @Test
    void nothingIsCopiedForAPeerThatDoesNotRead() {
        // Given
        EmbeddedChannel socket = new EmbeddedChannel();
        socket.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        // When
        for (int sizeBytes : new int[] {1_000, FILE_BYTES}) {
            FetchResponse response = response(slice(0, sizeBytes, false));
            socket.writeOutbound(ResponseEncoder.forChannel(header(), response, (short) 12, socket, true)
                    .message());
        }
        // Then
        assertThat(copiedBytes).hasValue(0);
        var _ = socket.close();
    }

    /// Netty releases a response once for each of its chunks that has failed.
    @Test
    void aLongResponseCanBeReleasedTwice() {
        FetchResponse response = response(slice(0, FILE_BYTES, true));
        Object message = ResponseEncoder.forChannel(header(), response, (short) 12, new EmbeddedChannel(), true)
                .message();

        ReferenceCountUtil.release(message);
        ReferenceCountUtil.release(message);

        assertThat(open).hasValue(0);
    }

    private static RequestHeader header() {
        return new RequestHeader(ApiKeys.FETCH, (short) 12, "client", 1);
    }

    @Test
    void aReaderThatGoesAwayInTheMiddleLeavesNothingOpen() throws Exception {
        RequestHandler handler =
                request -> request.reply(response(lending(0, 500_000), slice(0, FILE_BYTES, true), slice(0, 10, true)));
        try (TestServer server = new TestServer(NetworkSettings.defaults(), handler)) {
            for (int i = 0; i < 10; i++) {
                try (RawClient client = new RawClient(server.listener.address(), 8192)) {
                    for (int j = 0; j < 20; j++) client.send(FETCH, j);
                    client.socket().getInputStream().readNBytes(10_000);
                }
            }
            Awaitility.await().until(() -> server.network.connectionCount() == 0);
        }
    }

    private static TestServer encrypted(TestCa authority, RequestHandler handler) throws Exception {
        NodeSettings settings = new NodeSettings(new KafkaConfigCatalog(), Map.of());
        ListenerTls tls = new ListenerTls(settings, "SSL", SecurityProtocol.SSL);
        tls.use(authority.node("cluster", 1));
        ListenerSecurity security = new ListenerSecurity(SecurityProtocol.SSL, tls, ConnectionAuthenticator.NONE);
        return new TestServer(EventLoops.start(2), NetworkSettings.defaults(), security, handler);
    }

    @Test
    void encryptedSlicesArriveExactlyAndInOrder() throws Exception {
        TestCa authority = new TestCa();
        RequestHandler handler = request -> request.reply(
                response(slice(1000, 3_000_000, true), lending(5, 70_000), slice(4_000_000, 190_000, true)));
        try (TestServer server = encrypted(authority, handler);
                RawClient client = new RawClient(
                        authority.connect(server.listener.address().getPort(), null))) {
            for (int i = 0; i < 3; i++) client.send(FETCH, i);
            for (int i = 0; i < 3; i++) {
                FetchResponse got = (FetchResponse) client.receive(FETCH, i);
                List<PartitionData> parts = got.data().responses().get(0).partitions();
                assertThat(bytes(parts.get(0))).isEqualTo(part(1000, 3_000_000));
                assertThat(bytes(parts.get(1))).isEqualTo(part(5, 70_000));
                assertThat(bytes(parts.get(2))).isEqualTo(part(4_000_000, 190_000));
            }
        }
    }

    @Test
    void aReaderOfEncryptedSlicesThatGoesAwayInTheMiddleLeavesNothingOpen() throws Exception {
        TestCa authority = new TestCa();
        RequestHandler handler = request -> request.reply(response(slice(0, FILE_BYTES, true), slice(0, 10, true)));
        try (TestServer server = encrypted(authority, handler)) {
            for (int i = 0; i < 5; i++) {
                try (RawClient client = new RawClient(
                        authority.connect(server.listener.address().getPort(), null))) {
                    for (int j = 0; j < 20; j++) client.send(FETCH, j);
                    client.socket().getInputStream().readNBytes(10_000);
                }
            }
            Awaitility.await().until(() -> server.network.connectionCount() == 0);
        }
    }

    @Test
    void slicesWaitingForASlowReaderAreBounded() throws Exception {
        RequestHandler handler = request -> request.reply(response(slice(0, FILE_BYTES, true)));
        try (TestServer server = new TestServer(NetworkSettings.defaults(), handler);
                RawClient client = new RawClient(server.listener.address(), 8192)) {
            // When
            for (int j = 0; j < 500; j++) client.send(FETCH, j);
            Awaitility.await().until(() -> open.get() > 10);
            // Then
            assertThat(open.get())
                    .isLessThanOrEqualTo(NetworkSettings.defaults().maxInFlight());
        }
    }

    @Test
    void anAnswerAfterTheConnectionIsGoneClosesItsSlices() throws Exception {
        // Given
        List<ClientRequest> held = Collections.synchronizedList(new ArrayList<>());
        try (TestServer server = new TestServer(NetworkSettings.defaults(), TestServer.pipelined(held::add))) {
            try (RawClient client = server.client()) {
                client.send(FETCH, 1).send(FETCH, 2);
                Awaitility.await().until(() -> held.size() == 2);
                held.get(1).reply(response(slice(0, 100, true)));
            }
            Awaitility.await().until(() -> server.network.connectionCount() == 0);
            // When
            held.get(0).reply(response(slice(0, 100, true)));
        }
    }

    @Test
    void anAnswerAfterTheServerHasStoppedClosesItsSlices() throws Exception {
        // Given
        List<ClientRequest> held = Collections.synchronizedList(new ArrayList<>());
        try (TestServer server = new TestServer(NetworkSettings.defaults(), held::add);
                RawClient client = server.client()) {
            client.send(FETCH, 1);
            Awaitility.await().until(() -> held.size() == 1);
        }
        // When
        held.get(0).reply(response(slice(0, 100, true)));
        // Then: closed, see everySliceIsClosedOnce.
    }

    @Test
    void aSliceShorterThanItSaysIsAnsweredWithAnErrorOrEndsTheConnection() throws Exception {
        RequestHandler handler = request -> {
            int sizeBytes = request.header().correlationId() < 2 ? 20 : 200_000;
            boolean hasChannel = request.header().correlationId() % 2 == 1;
            request.reply(response(slice(FILE_BYTES - 10, sizeBytes, hasChannel), slice(0, 10, true)));
        };
        try (TestServer server = new TestServer(NetworkSettings.defaults(), handler)) {
            for (int correlationId = 0; correlationId < 4; correlationId++) {
                try (RawClient client = server.client()) {
                    client.send(FETCH, correlationId);
                    client.socket().setSoTimeout(3000);
                    // A long response is read while it is sent, when it is too late for an error.
                    if (correlationId >= 2) assertThat(client.closedByServer()).isTrue();
                    else
                        assertThat(client.receive(FETCH, correlationId).errorCounts())
                                .containsOnlyKeys(Errors.UNKNOWN_SERVER_ERROR);
                }
            }
        }
    }

    @Test
    void aSecondAnswerIsRefusedAndItsSlicesClosed() throws Exception {
        AtomicInteger refused = new AtomicInteger();
        RequestHandler handler = request -> {
            request.reply(response(slice(0, 10, true)));
            try {
                request.reply(response(slice(0, 10, true)));
            } catch (IllegalStateException e) {
                refused.incrementAndGet();
            }
        };
        try (TestServer server = new TestServer(NetworkSettings.defaults(), handler);
                RawClient client = server.client()) {
            client.send(FETCH, 1).receive();
            assertThat(refused).hasValue(1);
        }
    }
}
