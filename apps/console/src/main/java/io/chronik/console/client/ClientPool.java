package io.chronik.console.client;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryTransport;
import io.chronik.api.client.Impersonation;
import io.chronik.base.Cap;
import io.chronik.host.lane.FairQueue;
import io.chronik.http.Call;
import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.cost.CostRequest;
import io.chronik.protocol.cost.Costs;
import io.chronik.protocol.cost.Proposal;
import io.chronik.protocol.extension.Extension;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.acl.AclOperation;

/// Gives each request Kafka clients that act as its user, from its address. It keeps the clients between requests and
/// closes idle ones. Thread-safe.
public final class ClientPool {
    private static final long HEAP_MIB = Runtime.getRuntime().maxMemory() >> 20;

    /// Each user's clients have a thread. Beyond this limit, the least recently used idle ones are closed.
    private static final Cap MAX_USERS = Cap.of("console.users", Math.clamp(HEAP_MIB / 32, 32, 512), 1);

    static final int CLUSTER_READS = Math.clamp(HEAP_MIB / 512, 3, 16);
    private static final long TURN_WAIT_MS = 30_000;

    private static final Duration MAX_IDLE = Duration.ofMinutes(2);
    private static final String CLIENT_ID = "chronik-console";
    private static final String PROTOCOL = "security.protocol";

    /// @param requests the threads that have taken the clients. Each HTTP request has its own, which ends with it.
    private record Entry(UserClients clients, long usedNs, Set<Thread> requests) {
        boolean isIdle() {
            return requests.stream().noneMatch(Thread::isAlive);
        }
    }

    private final Function<Impersonation, Map<String, Object>> clientProperties;

    /// Keyed by client properties: the least recently used first.
    private final LinkedHashMap<Map<String, Object>, Entry> entries = new LinkedHashMap<>();

    private final FairQueue clusterReads = new FairQueue(CLUSTER_READS, 64);

    public ClientPool(Function<Impersonation, Map<String, Object>> clientProperties) {
        this.clientProperties = clientProperties;
    }

    /// Wraps a handler that reads all partitions or all groups into the heap. Only a few of those run at a time.
    public <T> Function<Call, T> inTurn(Function<Call, T> handler) {
        return call -> inTurn(List.of(call.principal(), call.request().client().address()), () -> handler.apply(call));
    }

    /// Like [#inTurn], if only some of the handler's requests read that much. The others do not wait.
    public <T> Function<Call, T> inTurnIf(Predicate<Call> readsAll, Function<Call, T> handler) {
        return call -> (readsAll.test(call) ? inTurn(handler) : handler).apply(call);
    }

    <T> T inTurn(Object client, Supplier<T> work) {
        FairQueue.Turn turn = clusterReads.enter(client);
        try {
            if (turn.await(TURN_WAIT_MS)) return work.get();
            throw new HttpError(429, "this node is busy with requests that read the whole cluster; try again");
        } finally {
            clusterReads.leave(turn);
        }
    }

    public Admin admin(Call call) {
        return clientsOf(call).admin();
    }

    /// Runs `work` with a connection for requests that Kafka's admin client cannot send.
    public <T> T withNodeClient(Call call, Function<NodeClient, T> work) {
        return clientsOf(call).withNodeClient(work);
    }

    /// Sends a request of one of Chronik's protocol extensions.
    public <Q, A> A send(Call call, Extension<Q, A> extension, Q request) {
        return clientsOf(call).send(extension, request);
    }

    public Costs costs(Call call, Proposal... proposals) {
        return send(call, CostRequest.extension(), new CostRequest(List.of(proposals)));
    }

    public RegistryTransport registry(Call call) {
        return clientsOf(call)::sendToRegistry;
    }

    public <T> T withLinkClient(Call call, Function<LinkClient, T> work) {
        return clientsOf(call).withLinkClient(work);
    }

    /// Decodes records with the schemas that the user may read.
    public RecordDecoder decoder(Call call) {
        return clientsOf(call).decoder();
    }

    /// The operations that the user is authorized to perform on the cluster resource.
    public Set<AclOperation> clusterOperations(Call call) {
        var cluster = admin(call).describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true));
        return requireNonNullElse(AdminResults.await(cluster.authorizedOperations()), Set.of());
    }

    private UserClients clientsOf(Call call) {
        return clientsWith(clientProperties.apply(
                new Impersonation(call.principal(), call.request().client().address(), CLIENT_ID)));
    }

    private synchronized UserClients clientsWith(Map<String, Object> properties) {
        if (entries.isEmpty()) scheduleSweep();
        // Once the cluster requires TLS, older clients could only fail to reconnect.
        while (!entries.isEmpty()
                && !Objects.equals(entries.firstEntry().getKey().get(PROTOCOL), properties.get(PROTOCOL)))
            closeOldest();
        Entry known = entries.get(properties);
        UserClients clients = known == null ? new UserClients(properties) : known.clients;
        Set<Thread> requests = known == null ? new HashSet<>() : known.requests;
        requests.removeIf(thread -> !thread.isAlive());
        requests.add(Thread.currentThread());
        entries.putLast(properties, new Entry(clients, System.nanoTime(), requests));
        for (var oldest = entries.values().iterator(); oldest.hasNext() && MAX_USERS.isReachedBy(entries.size()); ) {
            Entry entry = oldest.next();
            if (!entry.isIdle()) continue;
            oldest.remove();
            Thread.startVirtualThread(entry.clients::close);
        }
        return clients;
    }

    private void scheduleSweep() {
        CompletableFuture.delayedExecutor(MAX_IDLE.toSeconds(), TimeUnit.SECONDS)
                .execute(this::sweep);
    }

    private synchronized void sweep() {
        while (!entries.isEmpty() && System.nanoTime() - entries.firstEntry().getValue().usedNs > MAX_IDLE.toNanos())
            closeOldest();
        if (!entries.isEmpty()) scheduleSweep();
    }

    private void closeOldest() {
        Thread.startVirtualThread(entries.pollFirstEntry().getValue().clients::close);
    }
}
