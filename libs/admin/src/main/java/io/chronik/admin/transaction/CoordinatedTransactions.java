package io.chronik.admin.transaction;

import io.chronik.admin.transaction.PartitionTransaction.Writer;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;

/// The open transactions that coordinators know, by transactional id.
final class CoordinatedTransactions {
    private final Map<String, TransactionDescription> open;
    private final Map<Writer, String> owners = new HashMap<>();

    CoordinatedTransactions(Map<String, TransactionDescription> open) {
        this.open = open;
        open.forEach((id, transaction) -> transaction
                .topicPartitions()
                .forEach(partition -> owners.put(new Writer(transaction.producerId(), partition), id)));
    }

    /// Describes the open transactions among `listings`. Each result is checked separately, because some
    /// transactions end in the meantime.
    static CoordinatedTransactions of(Admin admin, Collection<TransactionListing> listings) {
        List<String> ids = listings.stream()
                .filter(listing -> TransactionStatus.of(listing.state()).isOpen())
                .map(TransactionListing::transactionalId)
                .toList();
        var responses = admin.describeTransactions(ids);
        Map<String, TransactionDescription> open = new TreeMap<>();
        for (String id : ids) {
            try {
                TransactionDescription found = AdminResults.await(responses.description(id));
                if (TransactionStatus.of(found.state()).isOpen()) {
                    open.put(id, found);
                }
            } catch (Failure e) {
                if (!(e.getCause() instanceof TransactionalIdNotFoundException)) {
                    throw e;
                }
            }
        }
        return new CoordinatedTransactions(open);
    }

    /// The transactional IDs of one producer, in any state. A coordinator that moves meanwhile may list none.
    static Collection<TransactionListing> listings(Admin admin, long producerId) {
        var options = new ListTransactionsOptions().filterProducerIds(Set.of(producerId));
        return AdminResults.await(admin.listTransactions(options).all());
    }

    Map<String, TransactionDescription> open() {
        return open;
    }

    /// The transactional ID whose coordinator will end this writer's transaction.
    Optional<String> owner(Writer writer) {
        return Optional.ofNullable(owners.get(writer));
    }

    /// Whether the open transaction of `id` is a later one than that of `producerEpoch`. One that is ending can have a
    /// higher epoch than its records.
    boolean hasGoneOn(String id, short producerEpoch) {
        TransactionDescription transaction = open.get(id);
        return transaction != null
                && TransactionStatus.of(transaction.state()) == TransactionStatus.Ongoing
                && transaction.producerEpoch() > producerEpoch;
    }
}
