package io.chronik.partitions.api.records;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/// Coordinators that know of no transaction.
public final class NoTransactions implements TransactionVerifier.Coordinators {
    public static final TransactionVerifier GATE = new TransactionVerifier(new NoTransactions());

    @Override
    public CompletableFuture<Map<TopicPartition, Errors>> ask(
            TransactionVerifier.Writer writer, Set<TopicPartition> partitions, boolean adds) {
        return CompletableFuture.completedFuture(partitions.stream()
                .collect(Collectors.toMap(partition -> partition, _ -> Errors.INVALID_PRODUCER_ID_MAPPING)));
    }
}
