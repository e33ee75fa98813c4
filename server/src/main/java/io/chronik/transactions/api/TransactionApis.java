package io.chronik.transactions.api;

import io.chronik.coordinators.Coordinator;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.coordinator.CoordinatorApis;
import io.chronik.server.coordinator.CoordinatorTopics;
import io.chronik.transactions.coordinator.ProducerIds;
import io.chronik.transactions.coordinator.Transactions;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/// The requests that go to the transaction coordinator, and the one that it sends.
///
/// @param ids for producers without a transactional id
/// @param markers writes the ends of transactions to the partitions of this node
public record TransactionApis(
        Transactions transactions, ProducerIds ids, MarkerAppends markers, MetadataService metadata)
        implements CoordinatorApis {
    @Override
    public CoordinatorType type() {
        return CoordinatorType.TRANSACTION;
    }

    @Override
    public Coordinator<?> coordinator() {
        return transactions.coordinator();
    }

    @Override
    public Map<ApiKeys, ApiHandler> handlers(CoordinatorTopics topics) {
        ProducerHandlers producers = new ProducerHandlers(topics, transactions);
        TransactionAdminHandlers admin = new TransactionAdminHandlers(topics.of(type()), transactions);
        Map<ApiKeys, ApiHandler> all = new EnumMap<>(ApiKeys.class);
        all.put(ApiKeys.INIT_PRODUCER_ID, new InitProducerIdHandler(ids, producers::init));
        all.put(ApiKeys.ADD_OFFSETS_TO_TXN, producers::addOffsets);
        all.put(ApiKeys.END_TXN, producers::end);
        all.put(ApiKeys.DESCRIBE_TRANSACTIONS, admin::describe);
        all.put(ApiKeys.LIST_TRANSACTIONS, admin::list);
        all.putAll(ofNodes(topics));
        return all;
    }

    /// What nodes ask of each other for transactions; clients may, too.
    public Map<ApiKeys, ApiHandler> ofNodes(CoordinatorTopics topics) {
        return Map.of(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                new AddPartitionsHandler(topics.of(type()), transactions, metadata),
                ApiKeys.WRITE_TXN_MARKERS,
                new WriteMarkersHandler(markers, new LateMarkers()));
    }
}
