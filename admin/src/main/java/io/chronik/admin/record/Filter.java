package io.chronik.admin.record;

import io.chronik.admin.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Which records a person looks for: terms with spaces between them, all of which must hold.
///
///     word  "two words"  key:TEXT  value:TEXT  header.NAME:TEXT  value.a.b=TEXT  value.n>5  /expression/
public final class Filter {
    public static final Filter ALL = new Filter(List.of());

    private static final int MAX_LENGTH = 500;
    private static final Pattern TERM = Pattern.compile("/(?<expression>(?:\\\\.|[^/\\\\])++)/(?!\\S)"
            + "|(?:(?<part>key|value):|header\\.(?<header>[^:\\s]+):"
            + "|(?<of>key|value)\\.(?<path>[^\\s=!<>]+)\\s*(?<operator>[!<>]=|==?|[<>])\\s*)?"
            + "(?:\"(?<quoted>(?:\\\\.|[^\"\\\\])*+)\"(?!\\S)|(?<word>\\S*))");

    private final List<Predicate<Stored>> terms;

    private Filter(List<Predicate<Stored>> terms) {
        this.terms = terms;
    }

    public static Filter parse(String text) {
        if (text.length() > MAX_LENGTH) throw new Failure("a filter has at most " + MAX_LENGTH + " characters");
        List<Predicate<Stored>> terms = new ArrayList<>();
        for (Matcher term = TERM.matcher(text); term.find(); ) {
            if (!term.group().isEmpty()) terms.add(term(term));
        }
        return new Filter(terms);
    }

    private static Predicate<Stored> term(Matcher term) {
        if (term.group("expression") != null) {
            Expression expression = new Expression(term.group("expression"));
            return record -> expression.isIn(record.key()) || expression.isIn(record.value());
        }
        String quoted = term.group("quoted");
        String text = quoted == null ? term.group("word") : quoted.replaceAll("\\\\([\"\\\\])", "$1");
        if (term.group("path") != null) {
            JsonField field = new JsonField(term.group("path"), term.group("operator"), text);
            return term.group("of").equals("key")
                    ? record -> field.holdsIn(record.key())
                    : record -> field.holdsIn(record.value());
        }
        Needle needle = new Needle(text);
        String header = term.group("header");
        if (header != null)
            return record -> record.anyHeader((name, value) ->
                    (text.isEmpty() || needle.isIn(value)) && name.text().equalsIgnoreCase(header));
        if ("key".equals(term.group("part"))) return record -> needle.isIn(record.key());
        if ("value".equals(term.group("part"))) return record -> needle.isIn(record.value());
        return record -> needle.isIn(record.value())
                || needle.isIn(record.key())
                || record.anyHeader((_, value) -> needle.isIn(value));
    }

    boolean matches(Stored record) {
        for (Predicate<Stored> term : terms) if (!term.test(record)) return false;
        return true;
    }
}
