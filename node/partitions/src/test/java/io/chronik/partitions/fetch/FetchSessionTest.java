package io.chronik.partitions.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.api.records.SilentMeter;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.Test;

/// Sessions as a client sees them, on a node without topics.
class FetchSessionTest {
    private static final short BY_NAME = 12;
    private static final short BY_ID = 13;

    private final MemoryPool memory = MemoryPool.unlimited(MemoryKind.FETCH_SESSIONS);
    private final FetchHandler handler = new FetchHandler(
            new PartitionLookup(() -> ClusterImage.EMPTY, _ -> Optional.empty()),
            new ReadReplicas(1, () -> ClusterImage.EMPTY, false),
            new LeaderHints(() -> ClusterImage.EMPTY, (_, _) -> Optional.empty()),
            new Random(1),
            new VirtualTime().lane(),
            Runnable::run,
            new SilentMeter(),
            1 << 20,
            ReadAuthorizer.ALL,
            memory);

    private FetchResponseData fetch(short version, FetchRequestData request) {
        return ((FetchResponse) RecordedRequest.ask(handler, ApiKeys.FETCH, version, request)).data();
    }

    private static FetchRequestData request(int sessionId, int sessionEpoch, String... topics) {
        FetchRequestData request =
                new FetchRequestData().setSessionId(sessionId).setSessionEpoch(sessionEpoch);
        for (String topic : topics) {
            request.topics()
                    .add(new FetchTopic().setTopic(topic).setPartitions(List.of(new FetchPartition().setPartition(0))));
        }
        return request;
    }

    private static FetchRequestData forgetting(FetchRequestData request, String topic) {
        return request.setForgottenTopicsData(
                List.of(new ForgottenTopic().setTopic(topic).setPartitions(List.of(0))));
    }

    private static List<String> topics(FetchResponseData response) {
        return response.responses().stream().map(topic -> topic.topic()).toList();
    }

    private static Errors error(FetchResponseData response) {
        return Errors.forCode(response.errorCode());
    }

    @Test
    void beyondTheMemoryLimitAConsumerIsServedWithoutASession() {
        // Given
        memory.setLimit(new MemoryLimit(MemoryKind.FETCH_SESSIONS, 1, 200_000, 1, 1));
        int session = fetch(BY_NAME, request(0, 0, "a")).sessionId();
        String longName = "x".repeat(1_000);

        // When
        FetchResponseData another = fetch(BY_NAME, request(0, 0, longName));
        FetchResponseData grown = fetch(BY_NAME, request(session, 1, longName));

        // Then
        assertThat(session).isPositive();
        assertThat(another.sessionId()).isZero();
        assertThat(topics(another)).containsExactly(longName);
        assertThat(error(grown)).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void theLastEpochIsFollowedByTheFirst() throws ReflectiveOperationException {
        // Given
        int id = fetch(BY_NAME, request(0, 0, "a")).sessionId();
        FetchSessions sessions =
                (FetchSessions) field(FetchHandler.class, "sessions").get(handler);
        field(FetchSession.class, "nextEpoch").setInt(sessions.use(id, 0).orElseThrow(), Integer.MAX_VALUE);

        // Then
        for (int epoch : List.of(Integer.MAX_VALUE, 1, 2))
            assertThat(error(fetch(BY_NAME, request(id, epoch)))).isEqualTo(Errors.NONE);
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Test
    void aSessionWithNothingLeftToReadIsOver() {
        // Given
        int session = fetch(BY_NAME, request(0, 0, "a")).sessionId();

        // When
        FetchResponseData last = fetch(BY_NAME, forgetting(request(session, 1), "a"));
        FetchResponseData after = fetch(BY_NAME, request(session, 2, "a"));

        // Then
        assertThat(session).isPositive();
        assertThat(error(last)).isEqualTo(Errors.NONE);
        assertThat(last.sessionId()).isZero();
        assertThat(error(after)).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void aSessionThatBeganEmptyMayBeFilledByTheNextRequest() {
        // Given
        int session = fetch(BY_NAME, request(0, 0)).sessionId();

        // When
        FetchResponseData next = fetch(BY_NAME, request(session, 1, "a"));

        // Then
        assertThat(session).isPositive();
        assertThat(next.sessionId()).isEqualTo(session);
        assertThat(topics(next)).containsExactly("a");
    }

    @Test
    void whatIsAskedForAndForgottenAtOnceIsForgotten() {
        // Given
        int session = fetch(BY_NAME, request(0, 0, "a")).sessionId();

        // When
        FetchResponseData next = fetch(BY_NAME, forgetting(request(session, 1, "b"), "b"));

        // Then
        assertThat(next.sessionId()).isEqualTo(session);
        assertThat(topics(next)).containsExactly("a");
    }

    @Test
    void theEpochIsLookedAtBeforeHowTopicsAreNamed() {
        // Given
        int session = fetch(BY_NAME, request(0, 0, "a")).sessionId();

        // When
        FetchResponseData late = fetch(BY_ID, request(session, 5));
        FetchResponseData byId = fetch(BY_ID, request(session, 1));

        // Then
        assertThat(error(late)).isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH);
        assertThat(error(byId)).isEqualTo(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
    }

    @Test
    void anUnknownIsolationLevelIsTheClientsMistake() {
        for (byte level : new byte[] {-1, 2, Byte.MAX_VALUE}) {
            assertThatThrownBy(() -> fetch(BY_NAME, request(0, -1).setIsolationLevel(level)))
                    .isInstanceOf(InvalidRequestException.class);
        }
    }

    @Test
    void anyNegativeLeaderEpochMeansThatTheClientDoesNotSay() {
        for (int epoch : new int[] {-1, -2, Integer.MIN_VALUE}) {
            FetchTarget target = FetchTarget.of(new FetchPartition().setCurrentLeaderEpoch(epoch));
            assertThat(target.currentLeaderEpoch()).isEqualTo(-1);
        }
    }

    @Test
    void thousandsOfConsumersKeepTheirSessions() {
        List<Integer> ids = Stream.generate(
                        () -> fetch(BY_NAME, request(0, 0, "a")).sessionId())
                .limit(2_000)
                .toList();

        assertThat(ids).doesNotContain(0);
        assertThat(error(fetch(BY_NAME, request(ids.getFirst(), 1)))).isEqualTo(Errors.NONE);
    }
}
