package io.chronik.sql.message;

/// The formats in which the CLI and the HTTP API write a result; see [ResultWriter].
public enum ResultFormat {
    /// `{"columns": [{name, type}], "rows": [[...]], "truncated": false, "stats": {...}}`.
    JSON("application/json"),
    /// A line per page, with `stats` and those of `columns`, `rows`, `done`, `truncated` and `error` that apply.
    NDJSON("application/x-ndjson"),
    /// A line per row: an object with the names of the columns.
    JSON_LINES("application/x-ndjson"),
    /// RFC 4180, with a header. NULL is an empty cell, and the empty string is `""`.
    CSV("text/csv; charset=utf-8"),
    /// Like [#CSV], without the apostrophes that keep a spreadsheet from running text as a formula.
    EXACT_CSV("text/csv; charset=utf-8"),
    PARQUET("application/vnd.apache.parquet");

    private final String mediaType;

    ResultFormat(String mediaType) {
        this.mediaType = mediaType;
    }

    public String mediaType() {
        return mediaType;
    }

    /// Whether a result in this format has the statistics, which say what it lacks.
    public boolean hasStats() {
        return this == JSON || this == NDJSON;
    }

    /// The output that the query must have.
    public SqlQuery.Output output() {
        return this == PARQUET ? SqlQuery.Output.PARQUET : SqlQuery.Output.ROWS;
    }
}
