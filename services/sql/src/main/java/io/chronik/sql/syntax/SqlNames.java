package io.chronik.sql.syntax;

/// How DuckDB compares and quotes names.
public final class SqlNames {
    private SqlNames() {}

    /// DuckDB ignores the case of ASCII letters only.
    public static String fold(String name) {
        char[] chars = name.toCharArray();
        for (int i = 0; i < chars.length; i++)
            if (chars[i] >= 'A' && chars[i] <= 'Z') chars[i] = Character.toLowerCase(chars[i]);
        return new String(chars);
    }

    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
