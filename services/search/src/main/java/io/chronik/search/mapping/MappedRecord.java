package io.chronik.search.mapping;

import java.util.List;
import org.apache.lucene.index.IndexableField;
import org.jspecify.annotations.Nullable;

/// A record as Lucene's fields, without its vector.
///
/// @param skippedFields the values that exceeded a limit
/// @param vector the array in the record's vector field, unchecked; null if it has none or the topic uses embeddings
/// @param embeddedText the text to embed; empty if there is none
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record MappedRecord(
        List<IndexableField> fields, int skippedFields, float @Nullable [] vector, String embeddedText) {}
