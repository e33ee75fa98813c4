package io.chronik.telemetry.inventory;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientInfo.Latency;
import io.chronik.admin.client.ClientInfo.PushedMetric;
import io.chronik.admin.client.ClientInfo.Role;
import io.chronik.admin.client.ClientQuery;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.base.MemoryPool;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.telemetry.payload.DataPoint;
import io.chronik.telemetry.payload.DataPoint.Kind;
import io.chronik.telemetry.payload.DecodedPush;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ClientInventoryTest {
    private static final int LIMIT_BYTES = 400_000;
    private static final int INTERVAL_MS = 60_000;
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final Uuid INSTANCE = new Uuid(7, 7);

    private final MemoryPool memory =
            new MemoryPool(new MemoryLimit(MemoryKind.CLIENTS, 1, 100L * LIMIT_BYTES, 1, 1), (_, _) -> {});
    private ClusterImage image = ClusterImage.EMPTY;
    private final ClientInventory inventory = new ClientInventory(1, memory, () -> image);

    @Test
    void countersAddUpAndGaugesAreReplaced() {
        TrackedClient client = connect("app", "10.0.0.1");

        push(
                client,
                INSTANCE,
                0,
                point("sum", Kind.DELTA, 2),
                point("old", Kind.GAUGE, 1),
                point("once", Kind.DELTA, 1));
        push(client, INSTANCE, 1, point("sum", Kind.DELTA, 3), point("new", Kind.GAUGE, 9));

        assertThat(described("app", 1).metrics())
                .extracting(PushedMetric::name, PushedMetric::value)
                .containsExactlyInAnyOrder(tuple("sum", 5.0), tuple("once", 1.0), tuple("new", 9.0));
    }

    @Test
    void theReportedLatencyLeavesOutNodesWithoutRequests() {
        String name = "org.apache.kafka.producer.node.request.latency";

        push(
                connect("app", "10.0.0.1"),
                INSTANCE,
                0,
                new DataPoint(name + ".avg", "", "node.id=1", Kind.GAUGE, 4),
                new DataPoint(name + ".avg", "", "node.id=2", Kind.GAUGE, 0),
                new DataPoint(name + ".max", "", "node.id=1", Kind.GAUGE, 9));

        assertThat(described("app", 0).reported().orElseThrow().latency()).contains(new Latency(4, 9, 1));
    }

    @Test
    void theProduceLatencyForgetsWhatIsOlderThanTwoWindows() {
        TopicActivity topic = new TopicActivity("orders", Role.produce);

        topic.onProduced(0, 900_000_000, 0);
        topic.onProduced(0, 4_000_000, MINUTE_NS + 1);
        topic.onProduced(0, 2_000_000, 2 * MINUTE_NS + 2);

        assertThat(topic.use().latency()).contains(new Latency(3, 4, 2));
    }

    @Test
    void aClientExpiresAfterItsLastConnectionAndFreesItsMemory() {
        // Given
        TrackedClient client = connect("app", "10.0.0.1");
        connect("app", "10.0.0.1");
        push(client, INSTANCE, 0, point("sum", Kind.DELTA, 2));
        inventory.onDisconnected(client, 0);
        assertThat(described("app", 20 * MINUTE_NS).metrics()).isEmpty();

        // When
        inventory.onDisconnected(client, 20 * MINUTE_NS);

        // Then
        assertThat(ids(34 * MINUTE_NS)).containsExactly("app");
        assertThat(ids(36 * MINUTE_NS)).isEmpty();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void inventedClientIdsDisplaceOnlyThoseOfTheirOwnOrigin() {
        // Given
        inventory.onDisconnected(connect("has-left", "10.0.0.1"), 0);
        connect("same-host", "10.0.0.66");

        // When
        for (int i = 0; i < 5_000; i++) inventory.onDisconnected(connect("flood-" + i, "10.0.0.66"), 0);

        // Then
        assertThat(ids(0)).contains("has-left", "same-host", "flood-4999").doesNotContain("flood-0");
        assertThat(memory.usedBytes()).isLessThanOrEqualTo(LIMIT_BYTES);
    }

    @Test
    void anOriginThatFillsTheMemoryGivesWayToANewOne() {
        // Given
        for (int i = 0; i < 1_000; i++) {
            var _ = inventory.onConnected(key("flood-" + i, "10.0.0.66"), 0);
        }

        // When
        push(connect("late", "10.0.0.1"), INSTANCE, 0, point("sum", Kind.DELTA, 2));

        // Then
        assertThat(described("late", 0).metrics()).hasSize(1);
        assertThat(inventory.dropCount(Drop.CLIENT)).isPositive();
        assertThat(inventory.list(ClientQuery.ALL, 0).isAtLimit()).isTrue();
    }

    @Test
    void oneClientsMetricsTakeOnlyItsShare() {
        TrackedClient flood = connect("flood", "10.0.0.1");

        for (int i = 0; i < 100; i++) push(flood, new Uuid(9, i), 0, points(2_000));

        assertThat(memory.usedBytes()).isLessThanOrEqualTo(LIMIT_BYTES / 16);
        assertThat(inventory.dropCount(Drop.POINT))
                .isEqualTo(200_000 - described("flood", 0).metrics().size());
        assertThat(flood.topic(Role.produce, createTopic("orders"), 0)).isNotNull();
    }

    @Test
    void deletedTopicsAreNotListedAndMakeRoomForNewOnes() {
        // Given
        TrackedClient client = connect("app", "10.0.0.1");
        long emptyBytes = memory.usedBytes();

        // When
        for (int i = 0; i < 500; i++) {
            Uuid id = createTopic("temporary-" + i);
            assertThat(client.topic(Role.produce, id, 0)).isNotNull();
            image = image.apply(new Command.DeleteTopic(id));
        }

        // Then
        assertThat(described("app", 0).topics()).isEmpty();
        assertThat(memory.usedBytes()).isEqualTo(emptyBytes);
    }

    @Test
    void aRestartedInstanceTakesThePlaceOfASilentOne() {
        TrackedClient client = connect("app", "10.0.0.1");
        push(client, INSTANCE, 0, points(2_000));

        push(client, new Uuid(8, 8), 3 * MINUTE_NS, points(10));

        assertThat(described("app", 3 * MINUTE_NS).metrics()).hasSize(10);
    }

    @Test
    void memoryStaysWithinTheLimitAndIsAllReturned() {
        Random random = new Random(98);
        for (int i = 0; i < 40; i++) createTopic("t" + i);
        List<TrackedClient> connected = new ArrayList<>();
        long nowNs = 0;
        for (int step = 0; step < 20_000; step++) {
            nowNs += random.nextLong(MINUTE_NS / 50);
            TrackedClient added = inventory.onConnected(key("c" + random.nextInt(500), "h" + random.nextInt(9)), nowNs);
            if (added != null) connected.add(added);
            if (connected.isEmpty()) continue;
            int index = random.nextInt(connected.size());
            TrackedClient client = connected.get(index);
            switch (random.nextInt(5)) {
                case 0 -> push(client, new Uuid(1, random.nextInt(3)), nowNs, points(random.nextInt(60)));
                case 1 -> client.topic(Role.consume, "t" + random.nextInt(40), nowNs);
                case 2 -> client.onErrors(ApiKeys.FETCH, Errors.forCode((short) random.nextInt(50)), 1, nowNs);
                default -> inventory.onDisconnected(connected.remove(index), nowNs);
            }
            assertThat(memory.usedBytes()).isBetween(0L, (long) LIMIT_BYTES);
        }
        for (TrackedClient client : connected) inventory.onDisconnected(client, nowNs);
        assertThat(ids(nowNs + 16 * MINUTE_NS)).isEmpty();
        assertThat(memory.usedBytes()).isZero();
    }

    private Uuid createTopic(String name) {
        Uuid id = new Uuid(5, name.hashCode());
        List<PartitionImage> partitions = List.of(PartitionImage.fresh(List.of(1), List.of(1)));
        image = image.apply(new Command.CreateTopic(name, id, partitions, new TreeMap<>()));
        return id;
    }

    private TrackedClient connect(String clientId, String address) {
        return requireNonNull(inventory.onConnected(key(clientId, address), 0));
    }

    private static ClientKey key(String clientId, String address) {
        return new ClientKey(clientId, "library", "1", "User:ANONYMOUS", address);
    }

    private static void push(TrackedClient client, Uuid instance, long nowNs, DataPoint... points) {
        client.onPushed(instance, new DecodedPush(List.of(points), 0), INTERVAL_MS, nowNs);
    }

    private static DataPoint point(String name, Kind kind, double value) {
        return new DataPoint(name, "", "", kind, value);
    }

    private static DataPoint[] points(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> point("m" + i, Kind.GAUGE, i))
                .toArray(DataPoint[]::new);
    }

    private ClientInfo described(String clientId, long nowNs) {
        return inventory.list(ClientQuery.byId(clientId), nowNs).clients().getFirst();
    }

    private List<String> ids(long nowNs) {
        return inventory.list(ClientQuery.ALL, nowNs).clients().stream()
                .map(ClientInfo::clientId)
                .toList();
    }
}
