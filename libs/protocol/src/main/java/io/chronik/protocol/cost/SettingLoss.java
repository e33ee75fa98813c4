package io.chronik.protocol.cost;

import io.chronik.protocol.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.TopicConfig;

/// A way in which a topic's new settings delete records that the old ones keep. Holds are not considered here. Pure.
///
/// @param setting the one that causes it
/// @param limit the new age in milliseconds, or the new size of a partition in bytes
public record SettingLoss(Kind kind, String setting, long limit) {
    public enum Kind {
        AGE,
        SIZE,
        COMPACTION,
        REMOTE,
        TABLE_ROWS
    }

    private static final String POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;
    private static final String TIERED = TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG;
    private static final String TABLE_RETENTION = "chronik.iceberg.retention.ms";

    /// The settings that say for how long a topic keeps records.
    public static final List<String> RETAINING = List.of(
            TopicConfig.RETENTION_MS_CONFIG,
            TopicConfig.RETENTION_BYTES_CONFIG,
            TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG,
            TopicConfig.DELETE_RETENTION_MS_CONFIG,
            TABLE_RETENTION,
            POLICY);

    /// `before` and `after` give the effective value of a setting, or an empty string.
    ///
    /// @throws NumberFormatException for an invalid limit
    public static List<SettingLoss> between(UnaryOperator<String> before, UnaryOperator<String> after) {
        List<SettingLoss> losses = new ArrayList<>();
        for (Kind kind : List.of(Kind.AGE, Kind.SIZE)) {
            String name = kind == Kind.AGE ? TopicConfig.RETENTION_MS_CONFIG : TopicConfig.RETENTION_BYTES_CONFIG;
            long limit = limit(after, name);
            if (!has(after, POLICY, "delete") || limit == Long.MAX_VALUE) continue;
            if (!has(before, POLICY, "delete")) losses.add(new SettingLoss(kind, POLICY, limit));
            else if (limit < limit(before, name)) losses.add(new SettingLoss(kind, name, limit));
        }
        if (has(after, POLICY, "compact")) {
            if (!has(before, POLICY, "compact")) losses.add(new SettingLoss(Kind.COMPACTION, POLICY, 0));
            else
                for (String name :
                        List.of(TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG, TopicConfig.DELETE_RETENTION_MS_CONFIG))
                    if (limit(after, name) < limit(before, name)) losses.add(new SettingLoss(Kind.COMPACTION, name, 0));
        }
        if (has(before, TIERED, "true") && !has(after, TIERED, "true"))
            losses.add(new SettingLoss(Kind.REMOTE, TIERED, 0));
        // A table outlasts its setting, so this does not depend on whether it is enabled now.
        if (limit(after, TABLE_RETENTION) < limit(before, TABLE_RETENTION))
            losses.add(new SettingLoss(Kind.TABLE_ROWS, TABLE_RETENTION, limit(after, TABLE_RETENTION)));
        return losses;
    }

    /// Whether a topic with these settings ever deletes a record.
    public static boolean isPossible(UnaryOperator<String> settings) {
        return !between(_ -> "", settings).stream().allMatch(loss -> loss.kind == Kind.TABLE_ROWS);
    }

    /// `lost` and `all` are [Cost#UNCOUNTED] together.
    public Cost cost(String topic, long lost, long all) {
        String amount = lost == Cost.UNCOUNTED
                ? "all records"
                : String.format(Locale.ROOT, "%,d of %s", lost, Cost.records(all));
        String effect = switch (kind) {
            case AGE ->
                limit == 0
                        ? "up to " + amount
                        : "up to " + amount + " now, and others at an age of "
                                + DurationText.text(Duration.ofMillis(limit));
            case SIZE -> "up to " + amount + " now, and others as it grows";
            case COMPACTION -> "up to " + amount + ": tombstones, and all but the last of each key";
            case REMOTE -> amount + (lost == Cost.UNCOUNTED ? " that" : ", which") + " are only in the object store";
            case TABLE_ROWS ->
                "up to " + amount + " from the Iceberg table if their timestamps are in order, and otherwise up to all";
        };
        return new Cost(Cost.Kind.DATA_LOSS, topic, lost, "changing " + setting + " deletes " + effect);
    }

    private static boolean has(UnaryOperator<String> settings, String name, String word) {
        return settings.apply(name).toLowerCase(Locale.ROOT).contains(word);
    }

    private static long limit(UnaryOperator<String> settings, String name) {
        String text = settings.apply(name).strip();
        long value = text.isEmpty() ? -1 : Long.parseLong(text);
        return value < 0 ? Long.MAX_VALUE : value;
    }
}
