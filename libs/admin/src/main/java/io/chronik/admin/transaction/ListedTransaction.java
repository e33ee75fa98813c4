package io.chronik.admin.transaction;

import io.chronik.protocol.AdminResults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.jspecify.annotations.Nullable;

/// A transaction as a row of a list. A hanging one has no transactional ID, and its `since` and `ageMs` refer to
/// its producer's last record. Both are null for a transaction that is not open.
public record ListedTransaction(
        @Nullable String transactionalId,
        TransactionStatus state,
        long producerId,
        @Nullable Instant since,
        @Nullable Long ageMs,
        long blockedRecords,
        List<BlockedPartition> partitions) {
    private static final Comparator<ListedTransaction> ORDER = Comparator.comparing(
                    ListedTransaction::since, Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparing(ListedTransaction::transactionalId, Comparator.nullsFirst(Comparator.naturalOrder()));

    /// Open transactions come first, oldest first.
    static List<ListedTransaction> all(
            Collection<TransactionListing> listings,
            Map<String, TransactionDescription> open,
            PartitionTransactions writes,
            List<PartitionTransaction> hanging,
            Instant now) {
        List<ListedTransaction> all = new ArrayList<>();
        hanging.forEach(write -> all.add(hanging(writes, write, now)));
        for (TransactionListing listing : listings) {
            TransactionDescription description = open.get(listing.transactionalId());
            if (description != null) {
                all.add(open(listing.transactionalId(), description, writes, now));
            } else if (!TransactionStatus.of(listing.state()).isOpen()) {
                all.add(new ListedTransaction(
                        listing.transactionalId(),
                        TransactionStatus.of(listing.state()),
                        listing.producerId(),
                        null,
                        null,
                        0,
                        List.of()));
            }
        }
        all.sort(ORDER);
        return all;
    }

    private static ListedTransaction hanging(PartitionTransactions writes, PartitionTransaction write, Instant now) {
        Instant since = Instant.ofEpochMilli(write.lastTimestampMs());
        BlockedPartition part = BlockedPartition.of(writes, write);
        return new ListedTransaction(
                null,
                TransactionStatus.Hanging,
                write.writer().producerId(),
                since,
                ageMs(since, now),
                part.blockedRecords(),
                List.of(part));
    }

    private static ListedTransaction open(
            String id, TransactionDescription open, PartitionTransactions writes, Instant now) {
        Instant since = openSince(open);
        List<BlockedPartition> parts = BlockedPartition.of(writes, open);
        return new ListedTransaction(
                id,
                TransactionStatus.of(open.state()),
                open.producerId(),
                since,
                ageMs(since, now),
                BlockedPartition.blocked(parts),
                parts);
    }

    /// Null when it is not open.
    public static @Nullable Instant openSince(TransactionDescription transaction) {
        var startMs = transaction.transactionStartTimeMs();
        return startMs.isPresent() && TransactionStatus.of(transaction.state()).isOpen()
                ? Instant.ofEpochMilli(startMs.getAsLong())
                : null;
    }

    public static @Nullable Long ageMs(@Nullable Instant since, Instant now) {
        return since == null
                ? null
                : Long.valueOf(Math.max(0, Duration.between(since, now).toMillis()));
    }

    /// Queries the partitions before the coordinators, as [PartitionTransactions#hanging] requires.
    public static List<ListedTransaction> ofCluster(Admin admin) {
        PartitionTransactions writes = PartitionTransactions.everywhere(admin);
        var listings = AdminResults.await(admin.listTransactions().all());
        CoordinatedTransactions coordinated = CoordinatedTransactions.of(admin, listings);
        return all(listings, coordinated.open(), writes, writes.hanging(admin, coordinated), Instant.now());
    }
}
