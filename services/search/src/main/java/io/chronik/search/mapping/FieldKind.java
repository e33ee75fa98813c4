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
    /// Any other number, as sorted numeric doc values of `NumericUtils.doubleToSortableLong`.
    DOUBLE("d:"),
    /// 0 or 1, as sorted numeric doc values.
    BOOLEAN("b:"),
    /// Milliseconds since the epoch, as sorted numeric doc values.
    DATE("m:"),
    VECTOR("v:");

    private final String prefix;

    FieldKind(String prefix) {
        this.prefix = prefix;
    }

    public String luceneName(String path) {
        return prefix + path;
    }
}
