package io.chronik.postgres.dialect;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The patterns of SIMILAR TO, `format` and `regexp_match`.
final class TextPatterns {
    private static final Pattern SPECIFIER = Pattern.compile("%(?:([1-9]\\d{0,3})\\$)?(-?)([1-9]\\d{0,3})?(.?)|[^%]+");
    private static final Pattern GROUP = Pattern.compile("\\\\.|\\[\\^?]?[^]]*]|(\\((?!\\?))");

    private TextPatterns() {}

    static String similarToRegex(String pattern, String escape) {
        StringBuilder regex = new StringBuilder("(?s)");
        boolean inClass = false;
        for (int at = 0; at < pattern.length(); at++) {
            char next = pattern.charAt(at);
            if (escape.indexOf(next) >= 0 && at + 1 < pattern.length()) {
                char escaped = pattern.charAt(++at);
                regex.append(escaped < 128 ? "\\" : "").append(escaped);
            } else if (inClass || next == '[') {
                regex.append(next == '\\' ? "\\\\" : String.valueOf(next));
                inClass = next != ']';
            } else if (next == '%') regex.append(".*");
            else if (next == '_') regex.append('.');
            else regex.append(".^$\\".indexOf(next) >= 0 ? "\\" : "").append(next);
        }
        return regex.toString();
    }

    static String format(String format, List<Term> arguments) {
        StringJoiner parts = new StringJoiner(", ", "concat(", ")").setEmptyValue("''");
        int next = 0;
        for (Matcher part = SPECIFIER.matcher(format); part.find(); ) {
            String kind = part.group(4);
            if (kind == null || kind.equals("%")) {
                parts.add(SqlNames.literal(kind == null ? part.group() : "%"));
                continue;
            }
            if (part.group(1) != null) next = Integer.parseInt(part.group(1)) - 1;
            if (next >= arguments.size())
                throw new PgError(SqlState.INVALID_PARAMETER_VALUE, "too few arguments for format()");
            Term value = Term.operand(Functions.expand("output text", arguments.get(next++)), Term.UNNAMED);
            String text = switch (kind) {
                case "s" -> "coalesce(" + value.text() + ", '')";
                case "I" -> Functions.expand("quote_ident", value);
                case "L" -> Functions.expand("quote_nullable", value);
                default -> throw new PgError(SqlState.INVALID_PARAMETER_VALUE, "format() supports %s, %I, %L and %%");
            };
            parts.add(
                    part.group(3) == null
                            ? text
                            : (part.group(2).isEmpty() ? "lpad(" : "rpad(") + text + ", CAST(greatest(length(" + text
                                    + "), " + part.group(3) + ") AS INTEGER), ' ')");
            Dialect.checkLength(parts.length());
        }
        return parts.toString();
    }

    /// The groups of the first match as an array, or for `regexp_matches` a row for each match.
    static String matches(String function, List<Term> arguments) {
        Optional<String> pattern = arguments.get(1).required("the pattern of " + function);
        String flags = arguments.size() > 2
                ? arguments.get(2).required("the flags of " + function).orElse("")
                : "";
        long groups = GROUP.matcher(pattern.orElse(""))
                .results()
                .filter(match -> match.group(1) != null)
                .count();
        String options = SqlNames.literal("s" + flags.replace("g", ""));
        String regex = pattern.map(SqlNames::literal).orElse("CAST(NULL AS VARCHAR)");
        StringJoiner zipped = new StringJoiner(", ", "list_zip(", ")");
        StringJoiner elements = new StringJoiner(", ", "[", "]");
        for (int group = groups == 0 ? 0 : 1; group <= groups; group++) {
            zipped.add("regexp_extract_all(" + arguments.getFirst().text() + ", " + regex + ", " + group + ", "
                    + options + ")");
            elements.add("_match[" + Math.max(group, 1) + "]");
        }
        String all = "list_transform(" + zipped + ", lambda _match: " + elements + ")";
        return function.equals("regexp_match") ? all + "[1]" : "unnest(" + all + (flags.contains("g") ? ")" : "[1:1])");
    }
}
