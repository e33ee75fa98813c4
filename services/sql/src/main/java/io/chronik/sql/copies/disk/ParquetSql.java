package io.chronik.sql.copies.disk;

import io.chronik.sql.table.TableColumn;
import java.util.regex.Pattern;

/// The SQL that the writer and the readers of copies share.
public final class ParquetSql {
    private static final Pattern TIME = Pattern.compile("\\b(TIME|TIME_NS|TIMESTAMP_NS|TIMESTAMPTZ_NS)\\b(?! ZONE)");

    private ParquetSql() {}

    /// The type that a file has for a column of this type. Spark rejects a file with a time of day or with
    /// nanoseconds, so those are text.
    public static String storedType(String type) {
        // Every second part is the quoted name of a field.
        String[] parts = type.split("\"", -1);
        for (int i = 0; i < parts.length; i += 2)
            parts[i] = TIME.matcher(parts[i]).replaceAll("VARCHAR");
        return String.join("\"", parts);
    }

    /// An item of a select list.
    public static String cast(TableColumn column, String fromType, String toType) {
        String name = column.quotedName();
        return fromType.equals(toType) ? name : "CAST(" + name + " AS " + toType + ") AS " + name;
    }
}
