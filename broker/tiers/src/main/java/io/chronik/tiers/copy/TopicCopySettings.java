package io.chronik.tiers.copy;

import io.chronik.log.config.LogSettings;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.TieringConfig;
import java.util.function.Function;

/// The configs of a topic that decide how it is copied.
///
/// @param isEnabled `remote.storage.enable`. Unlike `log.tiering()`, it does not depend on the node having a store.
/// @param lagMs `remote.copy.lag.ms`, where -1 means that age never ends the delay
/// @param lagBytes `remote.copy.lag.bytes`, where -1 means that size never ends the delay
public record TopicCopySettings(
        LogSettings log,
        boolean isInternal,
        boolean isEnabled,
        boolean copyDisabled,
        boolean deleteOnDisable,
        long lagMs,
        long lagBytes) {

    public static TopicCopySettings of(String topic, LogSettings log, EffectiveConfig config) {
        Function<String, String> value =
                name -> config.topicValue(topic, name).orElseThrow().strip();
        long lagMs = Long.parseLong(value.apply(TieringConfig.COPY_LAG_MS));
        long lagBytes = Long.parseLong(value.apply(TieringConfig.COPY_LAG_BYTES));
        return new TopicCopySettings(
                log,
                InternalTopics.contains(topic),
                Boolean.parseBoolean(value.apply(TieringConfig.ENABLE)),
                Boolean.parseBoolean(value.apply(TieringConfig.COPY_DISABLE)),
                Boolean.parseBoolean(value.apply(TieringConfig.DELETE_ON_DISABLE)),
                lagMs < 0 ? log.tiering().localMs() : lagMs,
                lagBytes < 0 ? log.tiering().localBytes() : lagBytes);
    }

    /// An upload may start when either lag is reached (KIP-1241), so a lag of 0 means no delay.
    boolean delaysUploads() {
        return lagMs != 0 && lagBytes != 0 && (lagMs > 0 || lagBytes > 0);
    }

    /// Whether the log holds state, of which a part is worthless.
    boolean holdsState() {
        return isInternal || log.compaction().enabled();
    }
}
