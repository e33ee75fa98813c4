package io.chronik.admin.record;

import io.chronik.protocol.Failure;
import java.util.List;

/// Selects records. Terms that follow each other must all match; `OR` separates alternatives and binds less tightly.
///
///     word  "two words"  key:TEXT  value:TEXT  header.NAME:TEXT  value.a.b=TEXT  value.n>5  /expression/
///     a b OR c  (a OR b) AND c
public final class Filter {
    public static final Filter ALL = new Filter("", new Condition.And(List.of()));

    private static final int MAX_LENGTH = 500;

    private final String text;
    private final Condition condition;

    private Filter(String text, Condition condition) {
        this.text = text;
        this.condition = condition;
    }

    /// @throws Failure for a filter that is too long, has an unclosed group, or has an invalid regular expression
    public static Filter parse(String text) {
        if (text.length() > MAX_LENGTH)
            throw new Failure(
                    "a filter can have at most " + MAX_LENGTH + " characters, and this one has " + text.length());
        return new Filter(text, FilterParser.parse(text));
    }

    String text() {
        return text;
    }

    Condition condition() {
        return condition;
    }

    boolean matches(RecordView record) {
        return condition.holdsFor(record);
    }
}
