package io.chronik.cli.cluster;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.recovery.Loss;
import io.chronik.server.TestCluster;
import io.chronik.server.recovery.LossReports;
import io.chronik.server.recovery.OffsetRewinds;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LossReportsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void aLaterLeaderReportsTheElectionOfAWinnerThatHasDied(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            // Given an election at offset 3, whose winner has taken records and reported nothing
            cluster.createTopic("orders", 1, Map.of());
            produce(cluster, 3);
            restart(cluster);
            produce(cluster, 7);
            var topic = cluster.context(1).image().topic("orders").orElseThrow();
            Uuid id = topic.id();
            int epoch = topic.partitions().getFirst().leaderEpoch();
            new LossReports(cluster.context(1).cluster())
                    .await(new Loss(Loss.Cause.UNCLEAN_ELECTION, 0, 1_000, id, 0, epoch, 0, Loss.UNREPORTED));

            // When
            restart(cluster);

            // Then
            eventually(() -> assertThat(
                            OffsetRewinds.validOffset(cluster.context(1).image(), id, 0, 8, 999))
                    .isEqualTo(3));
            assertThat(OffsetRewinds.validOffset(cluster.context(1).image(), id, 0, 8, 1_001))
                    .as("a commit since the election")
                    .isEqualTo(8);
        }
    }

    @Test
    void aWinnerThatHasMissedAnEarlierElectionReportsWhereThatBegan(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            // Given 10 records of epoch 0, and an election at offset 3 in an epoch that has none
            cluster.createTopic("orders", 1, Map.of());
            produce(cluster, 10);
            restart(cluster);
            var topic = cluster.context(1).image().topic("orders").orElseThrow();
            Uuid id = topic.id();
            int epoch = topic.partitions().getFirst().leaderEpoch();
            LossReports reports = new LossReports(cluster.context(1).cluster());
            reports.await(new Loss(Loss.Cause.UNCLEAN_ELECTION, 0, 1_000, id, 0, epoch, 3, 3));
            reports.await(new Loss(Loss.Cause.UNCLEAN_ELECTION, 0, 2_000, id, 0, epoch + 1, 0, Loss.UNREPORTED));
            cluster.admin()
                    .alterConsumerGroupOffsets(
                            "ahead", Map.of(ORDERS, new OffsetAndMetadata(8, Optional.of(epoch), "")))
                    .all()
                    .get();

            // When
            restart(cluster);

            // Then
            eventually(() -> assertThat(
                            OffsetRewinds.validOffset(cluster.context(1).image(), id, 0, 8, 1_500))
                    .isEqualTo(3));
            assertThat(cluster.admin()
                            .listConsumerGroupOffsets("ahead")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .as("for Kafka's Java client, which finds the truncation")
                    .containsEntry(ORDERS, new OffsetAndMetadata(8, Optional.of(epoch), ""));
            assertThat(fetchedByAnotherClient(cluster)).isEqualTo(3);
        }
    }

    /// It names no client software.
    private static long fetchedByAnotherClient(TestCluster cluster) throws IOException {
        var data = new OffsetFetchRequestData().setGroupId("ahead").setTopics(null);
        var request = OffsetFetchRequest.parse(MessageUtil.toByteBufferAccessor(data, (short) 7), (short) 7);
        ByteBuffer frame = request.serializeWithHeader(new RequestHeader(ApiKeys.OFFSET_FETCH, (short) 7, "", 1));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.port(1))) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(frame.remaining());
            out.write(Utils.toArray(frame));
            var in = new DataInputStream(socket.getInputStream());
            var response = (OffsetFetchResponse) AbstractResponse.parseResponse(
                    ByteBuffer.wrap(in.readNBytes(in.readInt())),
                    new RequestHeader(ApiKeys.OFFSET_FETCH, (short) 7, "", 1));
            return response.data().topics().getFirst().partitions().getFirst().committedOffset();
        }
    }

    private static void restart(TestCluster cluster) {
        cluster.stop();
        cluster.start();
    }

    private static void produce(TestCluster cluster, int count) throws InterruptedException, ExecutionException {
        try (var producer = cluster.producer(Map.of())) {
            for (int i = 0; i < count; i++)
                producer.send(new ProducerRecord<>("orders", "value")).get();
        }
    }
}
