package io.chronik.sql.prune;

import java.math.BigDecimal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An expression that is compared with a partition, an offset or a time, and has one value throughout a transaction.
/// DuckDB computes that value, so that casts, time zones and `now()` mean the same as in the query.
public record Constant(String sql, Unit unit) {
    public enum Unit {
        NUMBER,
        /// Milliseconds since the epoch.
        INSTANT,
        /// Days since the epoch.
        DATE
    }

    /// An expression whose result is the value as decimal text. It is NULL for types whose comparison with the column
    /// would round, such as FLOAT.
    public String valueSql() {
        String value = switch (unit) {
            case NUMBER ->
                "CASE WHEN regexp_full_match(typeof(#), 'U?[A-Z]*INT(EGER)?|DECIMAL.*|DOUBLE') OR (typeof(#)"
                        + " = 'VARCHAR' AND regexp_full_match((#)::VARCHAR, '-?[0-9]+')) THEN (#)::VARCHAR END";
            case INSTANT ->
                "CASE WHEN typeof(#) IN ('VARCHAR', 'DATE', 'TIMESTAMP', 'TIMESTAMP WITH TIME ZONE')"
                        + " THEN epoch_us(TRY_CAST(# AS TIMESTAMPTZ))::VARCHAR || 'e-3' END";
            case DATE ->
                "CASE WHEN typeof(#) IN ('VARCHAR', 'DATE') THEN"
                        + " (epoch_ms(TRY_CAST(# AS DATE)) // 86400000)::VARCHAR END";
        };
        return "TRY(" + value.replace("#", sql) + ")";
    }

    /// Reads a result of [#valueSql]. Beyond 2^53, a comparison with a DOUBLE would round.
    public static Optional<BigDecimal> parse(@Nullable String value) {
        if (value == null || !value.matches("-?\\d+(\\.\\d+)?(e[+-]?\\d{1,3})?")) return Optional.empty();
        return Optional.of(new BigDecimal(value)).filter(number -> Math.abs(number.doubleValue()) < 0x1p53);
    }
}
