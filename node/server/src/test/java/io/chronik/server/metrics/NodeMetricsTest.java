package io.chronik.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.metrics.Distribution;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.server.metrics.MetricsSource.Node;
import io.chronik.server.metrics.MetricsSource.Partition;
import io.chronik.server.metrics.MetricsSource.Raft;
import io.chronik.server.metrics.MetricsSource.State;
import io.chronik.server.metrics.MetricsSource.Topic;
import io.chronik.server.metrics.MetricsSource.UnstableRecords;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
    private static final State STATE = new State(
            List.of(new Node(1, "127.0.0.1:9092")),
            List.of(new Topic("a", 3)),
            List.of(
                    new Partition("a", 0, 1, 1, true, 1, 1, 1, 5, 100, 4096, new UnstableRecords(12, 90_500, false)),
                    new Partition("a", 1, 1, 2, true, 3, 1, 2, 0, 20, 10, new UnstableRecords(1, 2_000_000, true)),
                    new Partition("b", 0, -1, 1, false, 1, 1, 1, 0, 0, 0, UnstableRecords.NONE)),
            true,
            1,
            2,
            0,
            0,
            new Raft("leader", 1, -1, 3, 41, 42, 1.5, 0.25, 0));

    private static String scrape(NodeMetrics metrics) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.scrape().writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void partitionsHaveTheNamesOfKafkaExporter() throws Exception {
        assertThat(scrape(new NodeMetrics(() -> Optional.of(STATE))).lines())
                .contains(
                        "kafka_brokers 1.0",
                        "kafka_broker_info{address=\"127.0.0.1:9092\",id=\"1\"} 1",
                        "kafka_topic_partitions{topic=\"a\"} 3.0",
                        "kafka_topic_partition_current_offset{partition=\"0\",topic=\"a\"} 100.0",
                        "kafka_topic_partition_oldest_offset{partition=\"0\",topic=\"a\"} 5.0",
                        "kafka_topic_partition_in_sync_replica{partition=\"1\",topic=\"a\"} 1.0",
                        "kafka_topic_partition_leader_is_preferred{partition=\"1\",topic=\"a\"} 0.0",
                        "kafka_topic_partition_under_replicated_partition{partition=\"1\",topic=\"a\"} 1.0");
    }

    @Test
    void trafficHasTheNamesOfStrimzi() throws Exception {
        // Given
        NodeMetrics metrics = new NodeMetrics(() -> Optional.of(STATE));
        // When
        metrics.produced().onProduced("a", 1, 0, 1000);
        metrics.produced().onProduced("a", 1, 1, 0);
        metrics.fetched().onFetched("a", 1, 300);
        metrics.network().onConnections("PLAINTEXT", 1);
        for (int i = 0; i < 100; i++) metrics.network().onResponse(ApiKeys.PRODUCE, 50, 60, 1000, 5_000_000, 1000);
        metrics.onSyncRound(3, 5000, 300_000);
        // Then
        assertThat(scrape(metrics).lines())
                .contains(
                        "kafka_server_brokertopicmetrics_bytesin_total{topic=\"a\"} 1000.0",
                        "kafka_server_brokertopicmetrics_bytesout_total 300.0",
                        "kafka_server_brokertopicmetrics_failedproducerequests_total 1.0",
                        "kafka_server_replicamanager_underreplicatedpartitions 1.0",
                        "kafka_server_replicamanager_leadercount 2.0",
                        "kafka_controller_kafkacontroller_activecontrollercount 1.0",
                        "kafka_controller_kafkacontroller_offlinepartitionscount 1.0",
                        "kafka_server_replicamanager_offlinereplicacount 2.0",
                        "kafka_log_log_size{partition=\"0\",topic=\"a\"} 4096.0",
                        "kafka_server_socket_server_metrics_connection_count{listener=\"PLAINTEXT\",networkProcessor=\"all\"}"
                                + " 1.0",
                        "kafka_network_requestmetrics_totaltimems_count{request=\"Produce\"} 100",
                        "chronik_wal_fsync_seconds_count 1",
                        "chronik_group_commit_batch_bytes_sum 5000.0",
                        "chronik_group_commit_partitions_sum 3.0",
                        "chronik_storage_state 0.0");
        assertThat(scrape(metrics)).containsPattern("totaltimems\\{request=\"Produce\",quantile=\"0.99\"} [4-6]\\.");
    }

    @Test
    void theQuorumHasTheNamesOfStrimzi() throws Exception {
        assertThat(scrape(new NodeMetrics(() -> Optional.of(STATE))).lines())
                .contains(
                        "kafka_server_raftmetrics_current_state{current_state=\"leader\",state=\"leader\"} 1.0",
                        "kafka_server_raftmetrics_current_leader 1.0",
                        "kafka_server_raftmetrics_current_vote -1.0",
                        "kafka_server_raftmetrics_current_epoch 3.0",
                        "kafka_server_raftmetrics_high_watermark 41.0",
                        "kafka_server_raftmetrics_log_end_offset 42.0",
                        "kafka_server_raftmetrics_commit_latency_avg 1.5",
                        "kafka_server_raftmetrics_append_records_rate 0.25",
                        "kafka_server_raftmetrics_fetch_records_rate 0.0",
                        "kafka_server_raftchannelmetrics_request_total 0.0",
                        "kafka_server_raftchannelmetrics_response_total 0.0",
                        "kafka_server_raftchannelmetrics_incoming_byte_total 0.0",
                        "kafka_server_raftchannelmetrics_outgoing_byte_total 0.0");
    }

    @Test
    void readsThatAnOpenTransactionBlocksAreReported() throws Exception {
        assertThat(scrape(new NodeMetrics(() -> Optional.of(STATE))).lines())
                .contains(
                        "kafka_cluster_partition_laststableoffsetlag{partition=\"0\",topic=\"a\"} 12.0",
                        "kafka_server_replicamanager_partitionswithlatetransactionscount 1.0",
                        "chronik_last_stable_offset_age_seconds{topic=\"a\"} 2000.0");
    }

    @Test
    void aNodeWithoutAClusterTellsOfItselfOnly() throws Exception {
        assertThat(scrape(new NodeMetrics(Optional::empty)))
                .contains("jvm_memory_used_bytes")
                .contains("chronik_wal_fsync_failures_total 0.0")
                .doesNotContain("kafka_brokers")
                .doesNotContain("leadercount")
                .doesNotContain("raftmetrics");
    }

    @Test
    void aTopicThatIsGoneTakesItsSeriesAlongAndNothingOfTheSums() throws Exception {
        // Given
        AtomicReference<State> state = new AtomicReference<>(STATE);
        NodeMetrics metrics = new NodeMetrics(() -> Optional.ofNullable(state.get()));
        metrics.produced().onProduced("a", 1, 0, 1000);
        assertThat(scrape(metrics)).contains("bytesin_total{topic=\"a\"} 1000.0");
        // When
        state.set(new State(STATE.nodes(), List.of(), List.of(), true, 0, 0, 0, 0, STATE.raft()));
        // Then
        for (int i = 0; i < 3; i++)
            assertThat(scrape(metrics)).contains("bytesin_total 1000.0").doesNotContain("{topic=\"a\"}");
        // When another topic has the name
        state.set(STATE);
        metrics.produced().onProduced("a", 1, 0, 7);
        // Then
        assertThat(scrape(metrics)).contains("bytesin_total{topic=\"a\"} 7.0").contains("bytesin_total 1007.0");
    }

    @Test
    void namesThatClientsMakeUpHaveNoSeries() throws Exception {
        NodeMetrics metrics = new NodeMetrics(Optional::empty);
        metrics.fetched().onFetchFailed("made up");
        assertThat(scrape(metrics)).contains("failedfetchrequests_total 1.0").doesNotContain("made up");
    }

    @Test
    void theJvmAndTheProcessAreThere() throws Exception {
        assertThat(scrape(new NodeMetrics(Optional::empty)))
                .contains("jvm_memory_used_bytes{area=\"heap\"}")
                .contains("\njvm_threads_current ")
                .contains("\nprocess_open_fds ")
                .contains("\nprocess_cpu_seconds_total ")
                .contains("jvm_gc_collection_seconds_count{")
                .contains("jvm_memory_bytes_used{area=\"heap\"}")
                .contains("\nkafka_network_socketserver_networkprocessoravgidle_percent ")
                .contains("\nkafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent ");
    }

    @Test
    void topicsBeyondTheLimitAreCountedAndInTheSumsOnly() throws Exception {
        TopicMeters topics = new TopicMeters(2);
        MetricFamilies families = new MetricFamilies();
        List<String> names = List.of("a", "b", "c");
        names.forEach(name -> topics.onProduced(name, 1, 0, 1));

        topics.expect(families, names);
        topics.collect(families, names::contains);

        assertThat(textOf(families))
                .contains("bytesin_total 3.0", "topic=\"b\"", "omitted{kind=\"topics\"} 1.0")
                .doesNotContain("topic=\"c\"");
    }

    @Test
    void partitionsBeyondTheLimitAreCounted() throws Exception {
        MetricFamilies families = new MetricFamilies();

        families.addAllOrNone(own -> ClusterMetrics.collect(own, STATE, 1));

        assertThat(textOf(families))
                .contains("leadercount 2.0", "omitted{kind=\"partitions\"} 1.0")
                .doesNotContain("partition=\"1\"");
    }

    @Test
    void scrapesThatWaitTogetherAreBuiltOnce() throws Exception {
        SharedScrapes scrapes = new SharedScrapes();
        AtomicInteger built = new AtomicInteger();
        scrapes.take(_ -> {});
        NodeMetrics.Scrape source = out -> out.write(built.incrementAndGet());
        List<Thread> waiting = IntStream.range(0, 3)
                .mapToObj(_ -> new Thread(() -> scrapes.take(source)))
                .toList();

        scrapes.take(_ -> {
            waiting.forEach(Thread::start);
            Awaitility.await()
                    .until(() -> waiting.stream().allMatch(thread -> thread.getState() == Thread.State.BLOCKED));
        });

        for (Thread thread : waiting) thread.join();
        assertThat(built).hasValue(1);
    }

    private static String textOf(MetricFamilies families) throws IOException {
        families.declareOmitted();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(out, families.build(), EscapingScheme.DEFAULT);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void quantilesAreInterpolatedWithinTheirBucket() {
        Distribution values = Distribution.exponential(1000, 2, 10);
        assertThat(values.quantile(0.5, values.counts())).isZero();
        for (int i = 0; i < 100; i++) values.observe(1500);
        values.observe(1_000_000_000);
        assertThat(values.quantile(0.5, values.counts())).isBetween(1000.0, 2000.0);
        assertThat(values.quantile(1, values.counts())).isEqualTo(512_000);
        assertThat(values.sum()).isEqualTo(1_000_150_000);
    }
}
