package io.chronik.security.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ClientRequest;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.NetworkSettings;
import io.chronik.net.RawClient;
import io.chronik.net.RequestHandler;
import io.chronik.net.listener.ListenerSecurity;
import io.chronik.net.listener.TestServer;
import io.chronik.net.tls.Encryption;
import io.chronik.net.transport.EventLoops;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Quotas hold for clients that ignore the throttle time in their responses.
@Tag("slow")
class ThrottledClientTest {
    private static final int RATE = 100_000;
    private static final int BYTES = 10_000;
    private static final int REQUESTS = 25;

    private static ClientQuotas limits(String key, double value) {
        NodeSettings settings = new NodeSettings(new KafkaConfigCatalog(), Map.of("quota.window.num", "2"));
        ClientQuotas limits = new ClientQuotas(settings, System::nanoTime, ThrottleMeter.NONE);
        set(limits, key, value);
        return limits;
    }

    private static void set(ClientQuotas limits, String key, double value) {
        ClusterImage after = ClusterImage.EMPTY.apply(new SecurityCommand.SetQuotas(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "ANONYMOUS")),
                new TreeMap<>(Map.of(key, value)),
                List.of()));
        limits.onImage(ImageDelta.whole(ClusterImage.EMPTY, after));
    }

    private static AbstractRequest produce(int acks) {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[BYTES]));
        ProduceRequestData data = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(1000);
        data.topicData()
                .add(new TopicProduceData()
                        .setName("t")
                        .setPartitionData(
                                List.of(new PartitionProduceData().setIndex(0).setRecords(records))));
        return ProduceRequest.builder(data).build((short) 12);
    }

    private static void answer(ClientRequest request) {
        if (((ProduceRequest) request.body()).acks() == 0) request.replyNothing();
        else request.reply(new ProduceResponse(new ProduceResponseData()));
    }

    private static Duration timeFor(int requests, ClientQuotas limits, int acksOfAllButTheLast) throws Exception {
        ListenerSecurity security = new ListenerSecurity(
                SecurityProtocol.PLAINTEXT, Encryption.NONE, limits.after(ConnectionAuthenticator.NONE));
        try (TestServer server = new TestServer(
                        EventLoops.start(1), NetworkSettings.defaults(), security, ThrottledClientTest::answer);
                RawClient client = server.client()) {
            long beginNs = System.nanoTime();
            for (int i = 1; i < requests; i++) client.send(produce(acksOfAllButTheLast), i);
            AbstractRequest last = produce(1);
            client.send(last, requests);
            if (acksOfAllButTheLast != 0) for (int i = 1; i < requests; i++) client.receive();
            ProduceResponse answer = (ProduceResponse) client.receive(last, requests);
            assertThat(answer.throttleTimeMs()).isPositive();
            return Duration.ofNanos(System.nanoTime() - beginNs);
        }
    }

    @Test
    void aClientThatIgnoresItsThrottleTimeIsNotRead() throws Exception {
        // The first second's worth is free, and the last request is read when those before it are paid.
        Duration least = Duration.ofMillis(1000L * BYTES * (REQUESTS - 1) / RATE - 1000);
        assertThat(timeFor(REQUESTS, limits("producer_byte_rate", RATE), 1)).isGreaterThan(least);
        assertThat(timeFor(REQUESTS, limits("producer_byte_rate", RATE), 0)).isGreaterThan(least);
    }

    @Test
    void aClientThatKeepsTheNodeBusyGetsOnlyItsShareOfTime() throws Exception {
        // Given requests that take 10 ms each, from a client whose quota is a fifth of a thread
        ClientQuotas limits = limits("request_percentage", 20);
        ListenerSecurity security = new ListenerSecurity(
                SecurityProtocol.PLAINTEXT, Encryption.NONE, limits.after(ConnectionAuthenticator.NONE));
        long takenNs = Duration.ofMillis(10).toNanos();
        RequestHandler busy = request -> {
            while (System.nanoTime() - request.receivedNs() < takenNs) Thread.onSpinWait();
            answer(request);
        };
        int requests = 60;
        try (TestServer server = new TestServer(EventLoops.start(1), NetworkSettings.defaults(), security, busy);
                RawClient client = server.client()) {
            long beginNs = System.nanoTime();

            // When
            for (int i = 0; i < requests; i++) {
                client.send(produce(1), i);
                client.receive();
            }

            // Then: a second is free, and the last one is not waited for
            long leastNs = (requests - 1) * takenNs * 5 - Duration.ofSeconds(1).toNanos();
            assertThat(Duration.ofNanos(System.nanoTime() - beginNs)).isGreaterThan(Duration.ofNanos(leastNs));
        }
    }

    @Test
    void aShareConsumerThatExceedsItsQuotaCanAcknowledgeButNotAcquireUntilThatIsRaised() throws Exception {
        ClientQuotas limits = limits("consumer_byte_rate", 1);
        ListenerSecurity security = new ListenerSecurity(
                SecurityProtocol.PLAINTEXT, Encryption.NONE, limits.after(ConnectionAuthenticator.NONE));
        Queue<Long> throttleTimes = new ConcurrentLinkedQueue<>();
        RequestHandler delivering = request -> {
            throttleTimes.add(request.throttleMs());
            var partitions = new LinkedHashMap<TopicIdPartition, ShareFetchResponseData.PartitionData>();
            partitions.put(
                    new TopicIdPartition(new Uuid(1, 1), 0, "t"),
                    new ShareFetchResponseData.PartitionData()
                            .setRecords(
                                    MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[BYTES]))));
            request.reply(ShareFetchResponse.of(Errors.NONE, 0, partitions, List.of(), 30_000));
        };
        AbstractRequest fetch = new ShareFetchRequest.Builder(
                        new ShareFetchRequestData().setGroupId("g").setMemberId("m"))
                .build();

        try (TestServer server = new TestServer(EventLoops.start(1), NetworkSettings.defaults(), security, delivering);
                RawClient client = server.client()) {
            for (int i = 0; i < 6; i++) {
                if (i == 2) set(limits, "consumer_byte_rate", 1e9);
                if (i == 4) set(limits, "consumer_byte_rate", 1);
                client.send(fetch, i);
                client.receive();
            }
        }

        assertThat(throttleTimes.remove()).isZero();
        long ofOneFetchMs = throttleTimes.remove();
        assertThat(ofOneFetchMs).isGreaterThan(3_600_000);
        assertThat(throttleTimes).startsWith(0L, 0L, 0L);
        assertThat(List.copyOf(throttleTimes).getLast())
                .as("a quota that is set back has no old debt")
                .isBetween(ofOneFetchMs / 2, ofOneFetchMs * 3 / 2);
    }
}
