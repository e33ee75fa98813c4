package io.chronik.net.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.log.config.LogSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.RawClient;
import io.chronik.net.RequestHandler;
import io.chronik.net.listener.RequestCorpus.Sample;
import io.chronik.partitions.RemoteStorage;
import io.chronik.partitions.TopicSettingsSource;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.partitions.api.cluster.AutoTopicCreator;
import io.chronik.partitions.api.cluster.ControllerHandlers;
import io.chronik.partitions.api.cluster.DescribeClusterHandler;
import io.chronik.partitions.api.cluster.DescribeTopicPartitionsHandler;
import io.chronik.partitions.api.cluster.MetadataHandler;
import io.chronik.partitions.api.records.DeleteRecordsHandler;
import io.chronik.partitions.api.records.DescribeProducersHandler;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.ListOffsetsHandler;
import io.chronik.partitions.api.records.OffsetForLeaderEpochHandler;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.api.records.SilentMeter;
import io.chronik.partitions.fetch.FetchHandler;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.partitions.fetch.ReadReplicas;
import io.chronik.partitions.holds.NoHolds;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever breaks in the work on a request, and wherever it runs, is that request's answer: never a connection that
/// closes or waits for ever, and never the end of a lane.
class FailingWorkTest {
    private static final List<Sample> CORPUS = RequestCorpus.all();

    private final EmbeddedServer embedded = new EmbeddedServer();
    /// What reached a worker or a lane.
    private final List<Throwable> escaped = new ArrayList<>();

    private Optional<AbstractResponse> answer(Sample sample, RequestHandler handler) {
        EmbeddedChannel channel = embedded.connect(handler);
        ByteBuf bytes = channel.alloc().directBuffer(4 + sample.frame().length);
        channel.writeInbound(bytes.writeInt(sample.frame().length).writeBytes(sample.frame()));
        channel.runPendingTasks();
        ByteBuf reply = channel.readOutbound();
        try {
            return reply == null
                    ? Optional.empty()
                    : Optional.of(parse(sample, reply.skipBytes(4).nioBuffer()));
        } finally {
            if (reply != null) reply.release();
            channel.finishAndReleaseAll();
        }
    }

    private static AbstractResponse parse(Sample sample, ByteBuffer reply) {
        ResponseHeader.parse(reply, sample.api().responseHeaderVersion(sample.version()));
        return AbstractResponse.parseResponse(sample.api(), new ByteBufferAccessor(reply), sample.version());
    }

    private static void fail() {
        throw new IllegalStateException("a bug");
    }

    private void runElsewhere(Runnable work) {
        try {
            work.run();
        } catch (Throwable failure) {
            escaped.add(failure);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyRequestOfEveryVersionHasAnErrorToBeAnsweredWith(boolean elsewhere) {
        // Given
        RequestHandler handler = request -> {
            if (elsewhere) runElsewhere(request.guarded(FailingWorkTest::fail));
            else fail();
        };

        // When
        Set<ApiKeys> unanswered = EnumSet.noneOf(ApiKeys.class);
        for (Sample sample : CORPUS) if (answer(sample, handler).isEmpty()) unanswered.add(sample.api());

        // Then
        assertThat(unanswered).isEmpty();
        assertThat(escaped).isEmpty();
    }

    @Test
    void anAnswerThatCanNotBeWrittenBecomesAnError() {
        // Given
        Sample sample = CORPUS.stream()
                .filter(one -> one.api() == ApiKeys.METADATA && one.version() == 9)
                .findFirst()
                .orElseThrow();
        MetadataResponseData nameless = new MetadataResponseData();
        nameless.topics().add(new MetadataResponseTopic().setName(null));

        // When
        Optional<AbstractResponse> answer =
                answer(sample, request -> request.reply(new MetadataResponse(nameless, (short) 9)));

        // Then
        assertThat(answer.orElseThrow().errorCounts()).containsKey(Errors.UNKNOWN_SERVER_ERROR);
    }

    @Test
    void aMessageThatIsTooLongToBeWrittenIsCut() {
        // Given
        Sample sample = CORPUS.stream()
                .filter(one -> one.api() == ApiKeys.CREATE_TOPICS)
                .findFirst()
                .orElseThrow();
        CreateTopicsResponseData quoting = new CreateTopicsResponseData();
        quoting.topics()
                .add(new CreatableTopicResult()
                        .setName("name-1")
                        .setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code())
                        .setErrorMessage("x".repeat(Short.MAX_VALUE + 1)));

        // When
        Optional<AbstractResponse> answer = answer(sample, request -> request.reply(new CreateTopicsResponse(quoting)));

        // Then
        assertThat(answer.orElseThrow().errorCounts()).containsOnlyKeys(Errors.INVALID_TOPIC_EXCEPTION);
    }

    /// The seams of the handlers themselves: the metadata, the controller and the replicas, on workers and lanes.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whateverAHandlerRestsOnMayFail(boolean atOnce) {
        // Given
        Apis apis = handlersOn(failing(atOnce));

        // When
        List<String> unanswered = new ArrayList<>();
        List<Sample> samples = new ArrayList<>(CORPUS);
        samples.addAll(ofConsumers());
        for (Sample sample : samples) {
            if (apis.serves(sample.api(), sample.version())
                    && answer(sample, apis).isEmpty()) unanswered.add(sample.api() + " v" + sample.version());
        }

        // Then
        assertThat(unanswered).isEmpty();
        assertThat(escaped).isEmpty();
    }

    /// The corpus fills in every field, which makes its Fetch a replica's; that one ends early.
    private static List<Sample> ofConsumers() {
        FetchRequestData fetch = new FetchRequestData()
                .setSessionEpoch(-1)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic("name-1")
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()))));
        return List.of(sample(new FetchRequest(fetch, (short) 12)));
    }

    private static Sample sample(AbstractRequest request) {
        byte[] sized = RawClient.frame(request, 1);
        return new Sample(request.apiKey(), request.version(), Arrays.copyOfRange(sized, 4, sized.length));
    }

    /// Each call throws, or what it promises never comes.
    private static MetadataService failing(boolean atOnce) {
        return (MetadataService) Proxy.newProxyInstance(
                MetadataService.class.getClassLoader(), new Class<?>[] {MetadataService.class}, (_, method, _) -> {
                    if (atOnce) fail();
                    if (method.getReturnType() == CompletableFuture.class)
                        return CompletableFuture.failedFuture(new IllegalStateException("a bug"));
                    return switch (method.getName()) {
                        case "image" -> ClusterImage.EMPTY;
                        case "controllerId" -> 1;
                        default -> "cluster";
                    };
                });
    }

    private Apis handlersOn(MetadataService metadata) {
        PartitionLookup lookup = new PartitionLookup(metadata::image, _ -> Optional.empty());
        LeaderHints leaders = new LeaderHints(metadata::image, (_, _) -> Optional.empty());
        Apis.Builder apis = new Apis.Builder(RequestInterceptor.OPEN);
        apis.add(
                ApiKeys.METADATA,
                new MetadataHandler(metadata, (_, _) -> Optional.empty(), new AutoTopicCreator(metadata, true)));
        apis.add(ApiKeys.DESCRIBE_CLUSTER, new DescribeClusterHandler(metadata, (_, _) -> Optional.empty()));
        apis.add(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, new DescribeTopicPartitionsHandler(metadata, 100));
        new ControllerHandlers(metadata).of(ControllerRequests.OF_CLIENTS).forEach(apis::add);
        apis.add(ApiKeys.LIST_OFFSETS, new ListOffsetsHandler(lookup, this::runElsewhere, new DirectLane()));
        apis.add(ApiKeys.OFFSET_FOR_LEADER_EPOCH, new OffsetForLeaderEpochHandler(lookup));
        apis.add(ApiKeys.DESCRIBE_PRODUCERS, new DescribeProducersHandler(lookup));
        apis.add(
                ApiKeys.DELETE_RECORDS,
                new DeleteRecordsHandler(
                        lookup, new NoSettings(), NoHolds.create(), RemoteStorage.NONE, this::runElsewhere));
        apis.add(
                ApiKeys.FETCH,
                new FetchHandler(
                        lookup,
                        new ReadReplicas(1, metadata::image, false),
                        leaders,
                        new Random(1),
                        new DirectLane(),
                        Runnable::run,
                        new SilentMeter(),
                        1 << 20,
                        ReadAuthorizer.ALL,
                        MemoryPool.unlimited(MemoryKind.FETCH_SESSIONS)));
        return apis.build(new ApiVersionsHandler.Identity("cluster", 1, () -> 0));
    }

    private final class DirectLane implements Lane {
        @Override
        public void execute(Runnable event) {
            runElsewhere(event);
        }

        @Override
        public Timer after(long delayMs, Runnable event) {
            return () -> {};
        }

        @Override
        public long nowMs() {
            return 0;
        }
    }

    private static final class NoSettings implements TopicSettingsSource {
        @Override
        public LogSettings logSettings(ClusterImage image, String topic) {
            throw new IllegalStateException("a bug");
        }

        @Override
        public int minInSyncReplicas(ClusterImage image, String topic) {
            throw new IllegalStateException("a bug");
        }
    }
}
