package io.chronik.transactions;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.server.feature.ApiRegistry;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.NodeContext;
import io.chronik.transactions.api.TransactionApis;
import io.chronik.transactions.api.TransactionAuthorization;
import io.chronik.transactions.coordinator.TransactionSettings;
import io.chronik.transactions.coordinator.Transactions;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// Serves producer ids and the transaction APIs. The coordinator is built by the first such request or transactional
/// write, or as soon as `__transaction_state` exists.
public final class TransactionsFeature implements Feature {
    private final Lazy<TransactionMetrics> metrics = new Lazy<>(TransactionMetrics::new);

    @Override
    public String name() {
        return "transactions";
    }

    @Override
    public void configure(NodeContext node) {
        node.metrics().register(families -> metrics.get().collect(families));
    }

    @Override
    public void install(ClusterContext cluster) {
        register(cluster.apis(), cluster.coordinators(), new Lazy<>(() -> build(cluster)));
        cluster.replicas().addLeadershipListener(new LostMarkers(cluster));
    }

    /// The simulator calls this with a coordinator that runs on its lanes.
    public static void register(ApiRegistry apis, Coordinators coordinators, Supplier<TransactionApis> transactions) {
        coordinators.add(
                CoordinatorType.TRANSACTION,
                Topic.TRANSACTION_STATE_TOPIC_NAME,
                () -> transactions.get().coordinator());
        coordinators.verifyTransactionsWith(
                (writer, partitions, adds) -> transactions.get().client().ask(writer, partitions, adds));
        coordinators.pauseCommitsWith(
                (holder, durationMs) -> transactions.get().commits().pause(holder, durationMs));
        ApiHandler handler = request -> transactions.get().handle(request);
        TransactionAuthorization.all().forEach(authorization -> {
            ApiKeys api = authorization.api();
            if (api == ApiKeys.ADD_PARTITIONS_TO_TXN || api == ApiKeys.WRITE_TXN_MARKERS)
                apis.addInterBroker(authorization, handler);
            else apis.add(authorization, handler);
        });
    }

    private TransactionApis build(ClusterContext cluster) {
        TransactionSettings settings =
                TransactionSettings.of(cluster.node().config().settings().set());
        MemoryPool memory = cluster.memory().pool(MemoryKind.TRANSACTIONS);
        TransactionMetrics meter = metrics.get();
        return new TransactionApis(
                new TransactionApis.Context(
                        cluster.nodeId(),
                        cluster.metadata(),
                        cluster.replicas(),
                        cluster.coordinators(),
                        cluster.peers(),
                        cluster.node().lanes()::lane,
                        meter),
                (ids, markers, version) -> meter.watch(new Transactions(
                        settings,
                        cluster.coordinators().log(),
                        ids,
                        markers,
                        version,
                        meter,
                        memory,
                        cluster.coordinatorTime())));
    }
}
