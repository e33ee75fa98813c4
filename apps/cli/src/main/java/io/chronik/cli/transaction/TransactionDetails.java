package io.chronik.cli.transaction;

import io.chronik.admin.transaction.BlockedPartition;
import io.chronik.admin.transaction.ListedTransaction;
import io.chronik.admin.transaction.PartitionTransactions;
import io.chronik.admin.transaction.TransactionStatus;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.Table;
import io.chronik.protocol.DurationText;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.jspecify.annotations.Nullable;

/// One transaction in the output of `chronik transactions describe`. `since` and `ageMs` are null unless it is
/// open.
record TransactionDetails(
        String transactionalId,
        TransactionStatus state,
        int coordinatorId,
        long producerId,
        int producerEpoch,
        long timeoutMs,
        @Nullable Instant since,
        @Nullable Long ageMs,
        long blockedRecords,
        List<BlockedPartition> partitions) {
    /// The timeout of a transaction that takes part in an external two-phase commit (KIP-939).
    private static final long NO_TIMEOUT = Integer.MAX_VALUE;

    static TransactionDetails of(
            String id, TransactionDescription transaction, PartitionTransactions writes, Instant now) {
        Instant since = ListedTransaction.openSince(transaction);
        List<BlockedPartition> parts = BlockedPartition.of(writes, transaction);
        return new TransactionDetails(
                id,
                TransactionStatus.of(transaction.state()),
                transaction.coordinatorId(),
                transaction.producerId(),
                transaction.producerEpoch(),
                transaction.transactionTimeoutMs(),
                since,
                ListedTransaction.ageMs(since, now),
                BlockedPartition.blocked(parts),
                parts);
    }

    void print(PrintWriter out) {
        Fields fields = new Fields(out, 18);
        fields.print("TRANSACTIONAL-ID", transactionalId);
        fields.print("STATE", state);
        fields.print("COORDINATOR", coordinatorId);
        fields.print("PRODUCER-ID", producerId);
        fields.print("PRODUCER-EPOCH", producerEpoch);
        fields.print("TIMEOUT", timeoutMs == NO_TIMEOUT ? "none" : DurationText.text(Duration.ofMillis(timeoutMs)));
        fields.print("SINCE", since);
        fields.print("AGE", ageMs == null ? null : DurationText.text(Duration.ofMillis(ageMs)));
        fields.print("BLOCKED-RECORDS", blockedRecords);
        if (!partitions.isEmpty()) {
            out.println();
            Table table = new Table("TOPIC", "PARTITION", "START-OFFSET", "BLOCKED-RECORDS");
            partitions.forEach(
                    part -> table.row(part.topic(), part.partition(), part.startOffset(), part.blockedRecords()));
            table.print(out);
        }
        out.println();
    }
}
