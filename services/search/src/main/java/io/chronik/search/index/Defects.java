package io.chronik.search.index;

/// What was left out of an index. `IndexStatus` explains the counts.
record Defects(long undecodableRecords, long skippedFields, long rejectedVectors) {
    static final Defects NONE = new Defects(0, 0, 0);

    Defects plus(Defects other) {
        if (other.equals(NONE)) return this;
        return new Defects(
                undecodableRecords + other.undecodableRecords,
                skippedFields + other.skippedFields,
                rejectedVectors + other.rejectedVectors);
    }
}
