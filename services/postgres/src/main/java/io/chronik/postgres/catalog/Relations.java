package io.chronik.postgres.catalog;

import static java.util.Objects.requireNonNull;

import io.chronik.postgres.dialect.Definitions;
import io.chronik.sql.syntax.SqlNames;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The relations of `pg_catalog` and `information_schema`, from `relations.tsv`.
final class Relations {
    private static final Pattern COLUMN = Pattern.compile("(\\w+) (\\w+(?:\\[])?)(?: = (.+))?");
    private static final Map<String, String> DEFINITIONS = Definitions.read(Relations.class, "relations.tsv");

    private Relations() {}

    static boolean exists(String name) {
        return DEFINITIONS.containsKey(name);
    }

    /// It has placeholders for what [Translation] fills in. The engine takes time for each column, so it has only the
    /// first and those that are needed.
    static String query(String name, Predicate<String> isNeeded) {
        String[] parts = requireNonNull(DEFINITIONS.get(name)).split(" \\| ", 2);
        StringJoiner select = new StringJoiner(", ", "SELECT ", parts.length == 2 ? " " + parts[1] : " WHERE false");
        for (String definition : parts[0].split("; ", -1)) {
            Matcher column = COLUMN.matcher(definition);
            if (!column.matches()) throw new IllegalStateException("malformed column of " + name + ": " + definition);
            if (!parts[0].startsWith(definition) && !isNeeded.test(column.group(1))) continue;
            String type = column.group(2).replace("oid", "UINTEGER");
            String value = column.group(3) != null
                    ? column.group(3)
                    : type.equals("bool") ? "false" : type.matches("UINTEGER|int\\d") ? "0" : "NULL";
            select.add("CAST(" + value + " AS " + type + ") AS " + SqlNames.quoted(column.group(1)));
        }
        return select.toString();
    }
}
