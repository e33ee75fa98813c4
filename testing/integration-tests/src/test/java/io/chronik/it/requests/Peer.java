package io.chronik.it.requests;

import io.chronik.it.responses.FieldReport;
import io.chronik.it.wire.WireClient;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// One of the two brokers that get the same requests, one at a time.
final class Peer implements AutoCloseable {
    private static final int ANSWER_TIMEOUT_MS = 8_000;
    private static final int METADATA_WITH_IDS = 12;
    private static final int FIRST_FETCH_WITH_SESSIONS = 7;

    /// Topics without a prefix that a generated request may make.
    private static final List<String> SHARED_TOPICS = List.of("n".repeat(249), "unknown-0", "unknown-1", "unknown-2");

    private final int port;
    private final Cluster cluster;
    private final RequestWriter writer;
    private final LearnedIds lessons;
    private WireClient wire;
    private Optional<FieldReport.Response> last = Optional.empty();

    /// `prefix` begins the names of its topics and groups.
    Peer(int port, String prefix) {
        this.port = port;
        this.cluster = new Cluster(prefix, port);
        Conversation conversation = new Conversation(0);
        this.writer = new RequestWriter(cluster, conversation);
        this.lessons = new LearnedIds(cluster, conversation);
        this.wire = connect();
    }

    private WireClient connect() {
        WireClient connected = WireClient.connect(port);
        connected.readTimeoutMs(ANSWER_TIMEOUT_MS);
        return connected;
    }

    Request write(ApiMix mix, long seed) {
        return mix.next(seed, writer, 0);
    }

    /// The error codes of the answer, or what came instead.
    List<String> ask(Request request) {
        for (int tries = 0; ; tries++) {
            List<String> codes = askOnce(request);
            boolean once = request.key() == ApiKeys.FETCH && request.version() >= FIRST_FETCH_WITH_SESSIONS;
            if (once || tries == 20 || codes.stream().noneMatch(Peer::isPassing)) {
                return codes;
            }
            pause();
        }
    }

    /// What is different a moment later.
    static boolean isPassing(String code) {
        return code.endsWith("=COORDINATOR_LOAD_IN_PROGRESS")
                || code.endsWith("=COORDINATOR_NOT_AVAILABLE")
                || code.endsWith("=LEADER_NOT_AVAILABLE")
                || code.endsWith("=NOT_LEADER_OR_FOLLOWER");
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }

    /// What [#ask] received last; empty when nothing readable came.
    Optional<FieldReport.Response> lastResponse() {
        return last;
    }

    private List<String> askOnce(Request request) {
        last = Optional.empty();
        try {
            wire.sendFrame(request.frame());
            ByteBuffer answer = wire.readFrame();
            lessons.learn(request.parse(answer.duplicate()));
            last = Optional.of(new FieldReport.Response(answer.duplicate(), port));
            return ErrorCodes.in(request, answer);
        } catch (UncheckedIOException e) {
            wire.close();
            wire = connect();
            return List.of(e.getCause() instanceof java.net.SocketTimeoutException ? "no answer" : "closed");
        } catch (RuntimeException e) {
            return List.of("unreadable: " + e);
        }
    }

    /// Its topics with their partitions, sorted, once all have leaders.
    List<String> topics() {
        for (int tries = 0; ; tries++) {
            MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false);
            for (int topic = 0; topic < Cluster.TOPICS; topic++) {
                request.topics().add(new MetadataRequestTopic().setName(cluster.topicName(topic)));
            }
            MetadataResponseData answer =
                    wire.call(ApiKeys.METADATA, METADATA_WITH_IDS, request, MetadataResponseData.class);
            lessons.learn(answer);
            List<String> topics = new ArrayList<>();
            boolean led = true;
            for (var topic : answer.topics()) {
                if (topic.errorCode() == 0) {
                    topics.add(Math.max(0, cluster.topic(topic.name())) + ":"
                            + topic.partitions().size());
                    led &= topic.partitions().stream().allMatch(partition -> partition.leaderId() >= 0);
                }
            }
            if (led || tries == 50) {
                return topics.stream().sorted().toList();
            }
            pause();
        }
    }

    /// Makes the broker create the topics of both coordinators.
    void findCoordinators() {
        findCoordinator(CoordinatorType.GROUP);
        findCoordinator(CoordinatorType.TRANSACTION);
    }

    private void findCoordinator(CoordinatorType type) {
        wire.readTimeoutMs(60_000);
        FindCoordinatorRequestData request =
                new FindCoordinatorRequestData().setKey(cluster.groupName(0)).setKeyType(type.id());
        for (int tries = 0; tries < 500; tries++) {
            if (wire.call(ApiKeys.FIND_COORDINATOR, 3, request, FindCoordinatorResponseData.class)
                            .errorCode()
                    == 0) {
                wire.readTimeoutMs(ANSWER_TIMEOUT_MS);
                return;
            }
            pause();
        }
        throw new AssertionError("no coordinator on port " + port);
    }

    /// Deletes its topics.
    @Override
    public void close() {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTimeoutMs(ANSWER_TIMEOUT_MS);
        for (int topic = 0; topic < Cluster.TOPICS; topic++) {
            request.topicNames().add(cluster.topicName(topic));
        }
        request.topicNames().addAll(SHARED_TOPICS);
        wire.call(ApiKeys.DELETE_TOPICS, 5, request, DeleteTopicsResponseData.class);
        wire.close();
    }
}
