package io.chronik.tiers.format;

import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/// The key of a segment, a page or a manifest. `id` is random, so a key never gets other records.
///
///     topics/TOPIC_ID/PARTITION/BASE_OFFSET-LEADER_EPOCH-GENERATION-ID.KIND
///
/// @param directory see [#directory(Uuid, int)]
/// @param generation of the store claim under which the object was written
public record ObjectKey(String directory, long baseOffset, int leaderEpoch, long generation, long id, Kind kind) {
    /// All keys of this form start with it.
    public static final String PREFIX = "topics/";

    private static final int OFFSET_DIGITS = 20;
    private static final Pattern FORM = Pattern.compile(
            "(topics/[\\w-]{22}/\\d{1,10})/(\\d{20})-(\\d{1,10})-(\\d{1,19})-([0-9a-f]{16})\\.(segment|page|manifest)");

    public enum Kind {
        SEGMENT,
        PAGE,
        MANIFEST
    }

    public ObjectKey {
        if (baseOffset < 0 || leaderEpoch < 0 || generation < 0) {
            throw new IllegalArgumentException("an offset, leader epoch or generation is negative");
        }
    }

    /// Has no slash at its end.
    public static String directory(Uuid topicId, int partition) {
        return PREFIX + topicId + "/" + partition;
    }

    /// Empty unless `key` is exactly what [#toString()] returns for some key.
    public static Optional<ObjectKey> parse(String key) {
        Matcher parts = FORM.matcher(key);
        if (!parts.matches()) return Optional.empty();
        try {
            ObjectKey parsed = new ObjectKey(
                    parts.group(1),
                    Long.parseLong(parts.group(2)),
                    Integer.parseInt(parts.group(3)),
                    Long.parseLong(parts.group(4)),
                    HexFormat.fromHexDigitsToLong(parts.group(5)),
                    Kind.valueOf(parts.group(6).toUpperCase(Locale.ROOT)));
            return parsed.toString().equals(key) ? Optional.of(parsed) : Optional.empty();
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    /// The key as the store knows it.
    @Override
    public String toString() {
        String offset = Long.toString(baseOffset);
        return directory + "/" + "0".repeat(OFFSET_DIGITS - offset.length()) + offset + "-" + leaderEpoch + "-"
                + generation + "-" + HexFormat.of().toHexDigits(id) + "."
                + kind.name().toLowerCase(Locale.ROOT);
    }
}
