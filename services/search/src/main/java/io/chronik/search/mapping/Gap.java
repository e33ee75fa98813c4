package io.chronik.search.mapping;

import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.Term;

/// A part of a record that its document lacks. The document has a term for it, so a search can count the records that
/// it does not cover, and the count falls as they are deleted.
public enum Gap {
    /// The value could not be decoded, or is too large.
    UNDECODABLE("u"),
    /// The record has too many values, or a string that is too long for the analyzer.
    DROPPED_VALUES("d"),
    /// A value of the path is only in [Mapping#OVERFLOW].
    OVERFLOW("o"),
    /// A string of the path is too long for a keyword.
    LONG_STRING("s"),
    REJECTED_VECTOR("v");

    private static final String FIELD = "gap";

    private final String code;

    Gap(String code) {
        this.code = code;
    }

    /// @param path empty for a gap that concerns the whole record
    public Term term(String path) {
        return new Term(FIELD, code + path.substring(0, Math.min(path.length(), RecordValues.MAX_PATH_CHARS)));
    }

    public IndexableField field(String path) {
        return new StringField(FIELD, term(path).bytes(), Field.Store.NO);
    }
}
