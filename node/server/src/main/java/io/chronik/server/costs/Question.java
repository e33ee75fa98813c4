package io.chronik.server.costs;

import io.chronik.protocol.cost.SettingLoss;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;

/// Which records the leaders of some topics are to count.
sealed interface Question {
    List<String> topics();

    record Lost(List<String> topics, SettingLoss loss) implements Question {}

    record Repartitioned(List<String> topics) implements Question {}

    record Deleted(List<String> topics, boolean purges) implements Question {}

    record Trimmed(List<String> topics, Map<Integer, Long> startOffsets) implements Question {}

    /// The records that `source` holds now, and no longer if the own settings of a topic or a group become `after`.
    ///
    /// @param cause such as `changing group workers ends the hold on its unfinished jobs`
    record Released(
            List<String> topics,
            String source,
            ConfigResource.Type type,
            String name,
            Map<String, String> after,
            String cause)
            implements Question {}
}
