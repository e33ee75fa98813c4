package io.chronik.transactions.coordinator;

import static java.util.Objects.requireNonNull;

import io.chronik.metadata.controller.recovery.TransactionOutcomes;
import io.chronik.server.recovery.InternalFormats;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/// The records of `__transaction_state`, for a recovery of stopped nodes.
public final class StoredTransactions implements InternalFormats.Transactions {

    @Override
    public TransactionOutcomes.CoordinatorState state(ByteBuffer key, ByteBuffer value) {
        short keyVersion = key.getShort();
        short version = value.getShort();
        CoordinatorRecord record = CoordinatorRecord.record(
                new TransactionLogKey(new ByteBufferAccessor(key), keyVersion),
                new ApiMessageAndVersion(new TransactionLogValue(new ByteBufferAccessor(value), version), version));
        Transaction transaction = requireNonNull(TransactionRecords.transaction(record));
        return new TransactionOutcomes.CoordinatorState(
                TransactionRecords.transactionalId(record),
                transaction.producerId(),
                transaction.epoch(),
                transaction.commits(),
                transaction.version() >= Transaction.RAISING_EPOCHS,
                transaction.partitions());
    }
}
