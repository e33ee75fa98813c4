package io.chronik.it.cluster;

import static io.chronik.it.cluster.ClusterProcess.await;
import static io.chronik.it.registry.RegistryHttp.TOPIC;
import static io.chronik.it.registry.RegistryHttp.schema;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.registry.RegistryHttp;
import io.chronik.it.registry.RegistryHttp.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// The schema registry keeps its guarantees on three nodes while its leader is killed or paused.
class RegistryFailoverTest extends ClusterTestBase {
    private static final int REGISTRATIONS = 1_000;
    /// Each schema is registered this many times, at different nodes and at nearly the same moment.
    private static final int RACERS = 2;
    private static final int SUBJECTS = 50;
    private static final int CLIENTS = 12;

    private record Registered(int number, String subject, int id) {}

    @Test
    void racingRegistrationsLoseAndReuseNoIdWhileLeadersAreKilledAndPaused() throws Exception {
        Queue<Registered> registered = new ConcurrentLinkedQueue<>();
        AtomicInteger next = new AtomicInteger();
        // The clients cannot finish before the faults have happened.
        Semaphore allowed = new Semaphore(REGISTRATIONS / 2);
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int client = 0; client < CLIENTS; client++) {
                running.add(clients.submit(() -> {
                    for (int turn = next.getAndIncrement(); turn < REGISTRATIONS; turn = next.getAndIncrement()) {
                        allowed.acquire();
                        registered.add(registerAndReadElsewhere(turn));
                    }
                    return null;
                }));
            }

            awaitProgress(registered, REGISTRATIONS / 5, running);
            killAndRestartLeader();
            allowed.release(REGISTRATIONS / 2);
            awaitProgress(registered, REGISTRATIONS * 3 / 5, running);
            killAndRestartLeader();
            for (Future<?> client : running) {
                client.get();
            }
        } finally {
            clients.shutdownNow();
        }

        assertEveryNodeHas(List.copyOf(registered));
        assertAResumedLeaderDoesNotDenyANewId();
    }

    private void awaitProgress(Queue<Registered> registered, int count, List<Future<?>> clients) throws Exception {
        await(count + " registrations")
                .until(() -> registered.size() >= count || clients.stream().anyMatch(Future::isDone));
        for (Future<?> client : clients) {
            if (client.isDone()) {
                client.get();
            }
        }
    }

    private void killAndRestartLeader() {
        cluster.node(cluster.leaderOf(TOPIC, 0)).kill();
        cluster.start();
        cluster.awaitInSync(TOPIC);
    }

    private Registered registerAndReadElsewhere(int turn) {
        int number = turn / RACERS;
        String subject = "subject-" + number % SUBJECTS;
        int id = onLiveNode(turn, node -> node.register(subject, schema(number)))
                .ok()
                .path("id")
                .asInt();
        Reply read = onLiveNode(turn + 1, node -> node.get("/schemas/ids/" + id));
        assertThat(read.ok().path("schema").asText()).as("schema %d", id).isEqualTo(schema(number));
        return new Registered(number, subject, id);
    }

    /// Moves on to the next node after a network error or a status that clients retry.
    private Reply onLiveNode(int firstNode, Function<RegistryHttp, Reply> request) {
        Instant deadline = Instant.now().plus(Duration.ofMinutes(2));
        for (int node = firstNode; Instant.now().isBefore(deadline); node++) {
            try {
                Reply reply = request.apply(registry(node % 3 + 1));
                if (reply.status() < 500) {
                    return reply;
                }
            } catch (UncheckedIOException killed) {
                // The next node gets the request.
            }
        }
        throw new AssertionError("no node serves the registry:\n" + cluster.tails());
    }

    private void assertEveryNodeHas(List<Registered> registered) {
        assertThat(registered).hasSize(REGISTRATIONS);
        Set<Registered> distinct = Set.copyOf(registered);
        assertThat(distinct).as("one id for each schema").hasSize(REGISTRATIONS / RACERS);
        assertThat(distinct.stream().map(Registered::id)).as("ids").doesNotHaveDuplicates();
        List<String> expected = distinct.stream()
                .map(one -> one.subject + " " + one.id + " " + schema(one.number))
                .sorted()
                .toList();
        for (int node : cluster.ids()) {
            List<String> versions = registry(node)
                    .get("/schemas")
                    .ok()
                    .valueStream()
                    .map(one -> one.path("subject").asText() + " " + one.path("id") + " "
                            + one.path("schema").asText())
                    .sorted()
                    .toList();
            assertThat(versions).as("the versions on node %d", node).isEqualTo(expected);
            for (Registered one : distinct) {
                assertThat(registry(node)
                                .get("/schemas/ids/" + one.id)
                                .ok()
                                .path("schema")
                                .asText())
                        .isEqualTo(schema(one.number));
            }
        }
    }

    /// The request waits in the paused leader's socket, so it is read before that node learns of its successor.
    private void assertAResumedLeaderDoesNotDenyANewId() throws IOException {
        int paused = cluster.leaderOf(TOPIC, 0);
        RegistryHttp other = registry(cluster.others(paused).getFirst());
        cluster.node(paused).suspend();
        try (Socket socket =
                new Socket(cluster.node(paused).host(), cluster.node(paused).httpPort())) {
            Reply added = await("a new leader")
                    .until(() -> other.register("late", schema(REGISTRATIONS)), reply -> reply.status() < 500);
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("GET /schemas/ids/" + added.ok().path("id") + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
            cluster.node(paused).resume();
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 200");
        }
    }

    private RegistryHttp registry(int node) {
        return RegistryHttp.at(cluster.node(node).httpAddress());
    }
}
