package io.chronik.sql.engine;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Random;
import java.util.function.Supplier;

/// Makes queries over the topics `t` and `u` whose conditions invite pruning, rightly or wrongly. Each has the columns
/// `x` and `y`.
///
/// @param startMs record timestamps are whole hours from here, up to [#HOURS], which is half an hour ago
record RandomQueries(Random random, long startMs) {
    static final int HOURS = 100;
    static final long HOUR_MS = 3_600_000;

    String query() {
        return switch (random.nextInt(9)) {
            case 0 -> "SELECT id AS x, 0 AS y FROM " + relation() + " a WHERE " + condition(2, "", "a.");
            case 1, 2, 3 ->
                "SELECT a.id AS x, b.id AS y FROM " + relation() + " a " + pick("", "LEFT", "RIGHT", "FULL") + " JOIN "
                        + relation() + " b ON a._key = b._key AND " + condition(0, "a.", "b.") + where("a.", "b.");
            case 4 ->
                "SELECT a.id AS x, 0 AS y FROM " + relation() + " a " + pick("SEMI", "ANTI") + " JOIN " + relation()
                        + " b ON a._key = b._key AND " + condition(0, "a.", "b.") + where("a.");
            case 5 ->
                "WITH t AS " + pick("", "MATERIALIZED ") + "(FROM " + relation() + ") SELECT a.id AS x, b.id AS y"
                        + " FROM t a, t b WHERE " + condition(0, "a.") + " AND " + condition(0, "b.");
            case 6 ->
                "SELECT id AS x, 0 AS y FROM " + relation() + " a WHERE " + pick("", "NOT ") + "EXISTS (FROM "
                        + relation() + " b WHERE a._key = b._key AND " + condition(1, "", "a.", "b.") + ")";
            case 7 ->
                "SELECT a.id AS x, b.id AS y FROM t a ASOF " + pick("", "LEFT") + " JOIN u b ON a.id >= b.id"
                        + where("a.", "b.");
            default ->
                "SELECT a.id AS x, b.id AS y FROM t a " + pick("", "LEFT", "RIGHT", "FULL")
                        + " JOIN u b USING (_partition, _offset, _timestamp)" + where("", "a.", "b.");
        };
    }

    private String relation() {
        String table = pick("t", "u", "t", "u", "latest.t");
        String rest = "_key, id FROM " + table;
        return switch (random.nextInt(20)) {
            case 0 -> "(FROM " + table + where("") + ")";
            case 1 -> "(FROM " + table + " ORDER BY id LIMIT 20)";
            case 2 -> "(SELECT _offset AS _partition, _partition AS _offset, _timestamp, " + rest + ")";
            case 3 -> "(SELECT * REPLACE (_offset + 5 AS _offset, 2 - _partition AS _partition) FROM " + table + ")";
            case 4 -> "(FROM " + table + " AS renamed(_offset, _partition))";
            case 5 ->
                "(SELECT _partition, _offset, _timestamp, _key, rank() OVER (ORDER BY id) AS id FROM " + table + ")";
            case 6 -> "(SELECT DISTINCT ON (_key) * FROM " + table + " ORDER BY id)";
            case 7 -> "(FROM t UNION ALL FROM u)";
            case 8 ->
                "(SELECT _partition, max(_offset) AS _offset, min(_timestamp) AS _timestamp, _key, sum(id) AS id"
                        + " FROM " + table + " GROUP BY ALL)";
            default -> table;
        };
    }

    private String where(String... qualifiers) {
        return random.nextInt(4) == 0 ? "" : " WHERE " + condition(1, qualifiers);
    }

    private String condition(int depth, String... qualifiers) {
        if (depth > 0 && random.nextInt(3) > 0)
            return pick("(", "(", "NOT (") + condition(depth - 1, qualifiers) + pick(" AND ", " OR ")
                    + condition(depth - 1, qualifiers) + ")";
        String table = pick(qualifiers);
        return switch (random.nextInt(9)) {
            case 0, 1 -> comparison(table + "_partition", () -> String.valueOf(random.nextInt(3)));
            case 2, 3 ->
                comparison(table + "_offset", () -> random.nextInt(20) + pick("", "", ".5", " + 1", "::DOUBLE"));
            case 4, 5 -> comparison(table + "_timestamp", this::time);
            case 6 ->
                comparison(
                        "epoch_ms(" + table + "_timestamp)",
                        () -> String.valueOf(instant().toEpochMilli()));
            case 7 ->
                comparison(
                        table + "_timestamp::DATE",
                        () -> "DATE '" + LocalDate.ofInstant(instant(), ZoneOffset.UTC) + "'");
            default -> table + pick("_offset % 3 = 0", "_offset IS NULL");
        };
    }

    private String comparison(String column, Supplier<String> value) {
        String operator = pick(" = ", " <> ", " < ", " <= ", " > ", " >= ");
        return switch (random.nextInt(6)) {
            case 0 -> column + pick("", " NOT") + " BETWEEN " + value.get() + " AND " + value.get();
            case 1 -> column + pick("", " NOT") + " IN (" + value.get() + ", " + value.get() + ")";
            case 2 -> value.get() + operator + column;
            default -> column + operator + value.get();
        };
    }

    private String time() {
        return switch (random.nextInt(3)) {
            case 0 -> "now() - INTERVAL " + random.nextInt(HOURS) + " HOUR";
            case 1 ->
                "TIMESTAMP '"
                        + LocalDateTime.ofInstant(instant(), ZoneOffset.UTC).format(DateTimeFormatter.ISO_DATE_TIME)
                        + "'";
            default -> "TIMESTAMPTZ '" + instant() + "'";
        };
    }

    private Instant instant() {
        return Instant.ofEpochMilli(startMs + random.nextInt(HOURS) * HOUR_MS);
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
