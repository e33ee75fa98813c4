package io.chronik.transactions.coordinator;

import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.InternalTopics.InternalTopic;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.transaction.TransactionLogConfig;
import org.apache.kafka.coordinator.transaction.TransactionStateManagerConfig;

/// The transaction settings, under Kafka's names (`transaction.*`, `transactional.id.expiration.ms`).
///
/// @param maxTimeoutMs the longest timeout that a producer may request
/// @param idExpirationMs how long an idle transactional id is kept
/// @param expiryCheckMs how often expired ids are removed
/// @param twoPhaseCommit whether transactions without a timeout are accepted (KIP-939)
public record TransactionSettings(
        InternalTopic stateTopic,
        int loadBufferBytes,
        int maxTimeoutMs,
        long idExpirationMs,
        long expiryCheckMs,
        boolean twoPhaseCommit) {

    /// Reads the keys it knows from `properties` and ignores the others. A bad value throws `ConfigException` with a
    /// sentence that names the key.
    public static TransactionSettings of(Map<String, String> properties) {
        ConfigDef keys =
                Utils.mergeConfigs(List.of(TransactionLogConfig.CONFIG_DEF, TransactionStateManagerConfig.CONFIG_DEF));
        AbstractConfig config = new AbstractConfig(keys, properties, false);
        TransactionStateManagerConfig states = new TransactionStateManagerConfig(config);
        TransactionLogConfig log = new TransactionLogConfig(config);
        return new TransactionSettings(
                InternalTopics.define(Topic.TRANSACTION_STATE_TOPIC_NAME, properties),
                log.transactionLoadBufferSize(),
                states.transactionMaxTimeoutMs(),
                states.transactionalIdExpirationMs(),
                states.transactionRemoveExpiredTransactionalIdCleanupIntervalMs(),
                states.transaction2PCEnabled());
    }
}
