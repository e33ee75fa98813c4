package io.chronik.search.query.scope;

import io.chronik.search.mapping.RecordAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The `_id` of a hit is `PARTITION-OFFSET`.
public final class HitIds {
    private static final Pattern ID = Pattern.compile("([0-9]{1,9})-([0-9]{1,18})");

    private HitIds() {}

    public static String format(RecordAddress address) {
        return address.partition() + "-" + address.offset();
    }

    public static Optional<RecordAddress> parse(String id) {
        Matcher parts = ID.matcher(id);
        return parts.matches()
                ? Optional.of(new RecordAddress(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2))))
                : Optional.empty();
    }
}
