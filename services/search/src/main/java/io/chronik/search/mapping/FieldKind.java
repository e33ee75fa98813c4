package io.chronik.search.mapping;

/// How a value is indexed. The kind is part of the Lucene field's name, so one path can have values of several kinds.
///
/// Only text has postings. The other kinds have doc values with a skip index and no points, which keeps the index
/// small.
public enum FieldKind {
    /// Analyzed, with positions and norms.
    TEXT("t:"),
    /// A whole string, as sorted-set doc values. Users call it `PATH.keyword`.
    KEYWORD("k:"),
    /// An integer of up to 64 bits, as sorted numeric doc values.
    LONG("l:"),
    /// Another number whose digits a `double` keeps, as sorted numeric doc values of
    /// `NumericUtils.doubleToSortableLong`.
    DOUBLE("d:"),
    /// Any other number, as sorted-set doc values of [ExactNumbers#sortable]. A mapping lists it as `DOUBLE`.
    DECIMAL("x:"),
    /// The nearest `DOUBLE` of each `DECIMAL`, for sorts and aggregations.
    ROUNDED("r:"),
    /// 0 or 1, as sorted numeric doc values.
    BOOLEAN("b:"),
    /// Milliseconds since the epoch, as sorted numeric doc values.
    DATE("m:"),
    /// A time between two milliseconds, in nanoseconds since the epoch. A mapping lists it as `DATE`.
    NANOS("n:"),
    VECTOR("v:");

    private final String prefix;

    FieldKind(String prefix) {
        this.prefix = prefix;
    }

    public String luceneName(String path) {
        return prefix + path;
    }
}
