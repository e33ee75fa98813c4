package io.chronik.iceberg.files;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Writes and reads the column `_error`. Each problem is a sentence for people, followed by a code in brackets, by
/// which a conversion recognizes it. Codes are stored in tables, and never change.
///
/// Releases up to metadata version 9 write no codes and match the sentences, one of them at the start of the text.
/// So the code comes last, and the `LEGACY` texts recognize their rows.
final class RowErrors {
    private static final String UNDECODABLE = "[UNDECODABLE]";
    private static final String EXTRA_FIELDS = "[EXTRA_FIELDS]";
    private static final String WRONG_TYPE = "[WRONG_TYPE ";
    /// A timestamp's problem is always the first.
    private static final Pattern BAD_TIMESTAMP = Pattern.compile("[^\\[]*\\[BAD_TIMESTAMP -?\\d+]");

    private static final String LEGACY_UNDECODABLE = "The value cannot be decoded: ";
    private static final String LEGACY_EXTRA_FIELDS = "The value has fields that are not columns.";
    private static final String LEGACY_WRONG_TYPE = "A value does not fit the type of the column ";
    private static final String LEGACY_BAD_TIMESTAMP = "The timestamp is out of range: ";

    /// An SQL condition for rows whose value could not be decoded. It is NULL for a row without an error.
    static final String IS_UNDECODABLE_SQL =
            "(contains(_error, '" + UNDECODABLE + "') OR contains(_error, '" + LEGACY_UNDECODABLE + "'))";

    private RowErrors() {}

    static String undecodable(String problem) {
        return "The value cannot be decoded: " + problem + ". " + UNDECODABLE;
    }

    static String extraFields() {
        return "The value has fields that are not columns. " + EXTRA_FIELDS;
    }

    static String notAnObject() {
        return "The value is JSON, but not an object. [NOT_AN_OBJECT]";
    }

    static String wrongType(String column) {
        return "A value does not fit the type of the column " + column + ". " + WRONG_TYPE + column + "]";
    }

    static String badTimestamp(long timestampMs) {
        return "The timestamp is out of range: " + timestampMs + " ms. [BAD_TIMESTAMP " + timestampMs + "]";
    }

    /// Whether a row with the `stored` error may lack a value for `column` that its record has.
    static boolean mayLackValue(String stored, String column) {
        return Stream.of(
                        UNDECODABLE,
                        EXTRA_FIELDS,
                        WRONG_TYPE + column + "]",
                        LEGACY_UNDECODABLE,
                        LEGACY_EXTRA_FIELDS,
                        LEGACY_WRONG_TYPE + column + ".")
                .anyMatch(stored::contains);
    }

    /// The part of the `stored` error that is about the timestamp, which the row has nowhere else.
    static Optional<String> timestampProblem(String stored) {
        Matcher coded = BAD_TIMESTAMP.matcher(stored);
        if (coded.lookingAt()) return Optional.of(coded.group());
        return stored.startsWith(LEGACY_BAD_TIMESTAMP)
                ? Optional.of(stored.substring(0, stored.indexOf('.') + 1))
                : Optional.empty();
    }
}
