package io.chronik.iceberg.columns;

import static java.util.Objects.requireNonNullElse;

import io.chronik.sql.table.columns.SqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;

/// Gives new fields their names in the table. Engines ignore case, and Iceberg cannot tell the field `a.b` from the
/// field `b` of `a`. Of two fields that clash, the later one gets a suffix. Not thread-safe.
final class Naming {
    private static final List<String> RESERVED = List.of(
            "_partition",
            "_file",
            "_pos",
            "_deleted",
            "_spec_id",
            "_row_id",
            "_last_updated_sequence_number",
            "_change_type",
            "_change_ordinal",
            "_commit_snapshot_id",
            "_tombstone",
            "$path",
            "$partition",
            "$file_modified_time",
            Field.ID_NAME);

    /// Iceberg's names for the parts of a list or map, which any field may yet become.
    private static final List<String> PARTS = List.of("element.", "key.", "value.");

    /// Paths in lower case, with a dot after each name.
    private final NavigableSet<String> taken = new TreeSet<>();

    private Naming() {}

    static List<Field> named(List<Field> fields, List<Field> existing) {
        Naming naming = new Naming();
        RESERVED.forEach(name -> naming.taken.add(path("", name)));
        naming.take("", existing);
        naming.take("", fields);
        return naming.name("", fields);
    }

    private void take(String parent, List<Field> fields) {
        for (Field field : fields) {
            if (field.label().isEmpty()) continue;
            taken.add(path(parent, field.label()));
            take(path(parent, field.label()), field.children());
        }
    }

    private List<Field> name(String parent, List<Field> fields) {
        List<Field> named = new ArrayList<>();
        for (Field field : fields) {
            String label = field.label().isEmpty() ? freeLabel(parent, field.name()) : field.label();
            taken.add(path(parent, label));
            named.add(field.labelled(label).with(name(path(parent, label), field.children())));
        }
        return named;
    }

    private String freeLabel(String parent, String member) {
        String plain = SqlTypes.printable(member);
        String label = plain.equals(member) ? plain : plain + "_1";
        for (int suffix = 1; clashes(parent, path(parent, label)); suffix++)
            label = plain.replace('.', '_') + "_" + suffix;
        return label;
    }

    private boolean clashes(String parent, String path) {
        for (String part : PARTS) {
            if (requireNonNullElse(taken.ceiling(path + part), "").startsWith(path + part)) return true;
            for (int at = path.indexOf(part, parent.length() + 1); at >= 0; at = path.indexOf(part, at + 1)) {
                if (taken.contains(path.substring(0, at))) return true;
            }
        }
        return taken.contains(path) || PartitionTerm.isFieldName(path.substring(0, path.length() - 1));
    }

    private static String path(String parent, String label) {
        return parent + label.toLowerCase(Locale.ROOT) + ".";
    }
}
