package io.chronik.cli.inventory;

import io.chronik.admin.client.ClientInfo.Latency;
import io.chronik.protocol.DurationText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The table cells of `chronik client`. Each is one word, or empty.
final class ClientText {
    private static final int ITEMS_SHOWN = 3;

    private ClientText() {}

    /// The average and the maximum, as in `1.2/15`.
    static String latency(Optional<Latency> latency) {
        return latency.map(known -> number(known.avgMs(), 1) + "/" + number(known.maxMs(), 1))
                .orElse("");
    }

    static String number(double value, int decimals) {
        if (Math.abs(value) >= 1e15) return Double.toString(value);
        return BigDecimal.valueOf(value)
                .setScale(decimals, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    static String age(long ms) {
        return DurationText.text(Duration.ofMillis(ms));
    }

    static String some(List<String> items) {
        String first = items.stream().limit(ITEMS_SHOWN).collect(Collectors.joining(","));
        return items.size() <= ITEMS_SHOWN ? first : first + ",+" + (items.size() - ITEMS_SHOWN);
    }
}
