package io.chronik.sql.message;

/// @param type as DuckDB writes it, such as `BIGINT`, `DECIMAL(15,2)` or `STRUCT(a VARCHAR)[]`
public record SqlColumn(String name, String type) {}
