package io.chronik.sql.message;

import java.util.regex.Pattern;

/// How the text of a cell is written in JSON and CSV.
public enum CellKind {
    BOOLEAN,
    NUMBER,
    /// A list, struct or map, or DuckDB's type JSON.
    JSON,
    TEXT;

    private static final Pattern NUMERIC =
            Pattern.compile("U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|BIGNUM|FLOAT|DOUBLE|DECIMAL(\\([\\d, ]+\\))?");

    public static CellKind of(SqlColumn column) {
        String type = column.type();
        if (type.equals("JSON")
                || type.endsWith("]")
                || type.startsWith("STRUCT")
                || type.startsWith("MAP(")
                || type.startsWith("TUPLE")) return JSON;
        if (type.equals("BOOLEAN")) return BOOLEAN;
        return NUMERIC.matcher(type).matches() ? NUMBER : TEXT;
    }
}
