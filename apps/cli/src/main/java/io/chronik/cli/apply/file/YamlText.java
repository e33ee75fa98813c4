package io.chronik.cli.apply.file;

import io.chronik.protocol.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes entries as YAML. A text is quoted unless every version of YAML reads it as that text.
public final class YamlText {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z]([\\w./@:-]*[\\w.-])?");
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{FEFF}\\x{FFFD}-\\x{FFFF}&&[^\\n]]");

    private YamlText() {}

    /// A value is a text, a number, a boolean, null, a list or a map.
    public static String of(List<? extends Map<String, ?>> entries) {
        StringBuilder out = new StringBuilder(entries.isEmpty() ? "[]\n" : "");
        entries.forEach(entry -> block(out, entry, "- ", "  "));
        return out.toString();
    }

    private static void block(StringBuilder out, Map<?, ?> fields, String firstIndent, String indent) {
        String start = firstIndent;
        for (var field : fields.entrySet()) {
            out.append(start).append(flow(field.getKey())).append(':');
            start = indent;
            String deeper = indent + "  ";
            switch (field.getValue()) {
                case Map<?, ?> map when !map.isEmpty() -> block(out.append('\n'), map, deeper, deeper);
                case List<?> list
                when !list.isEmpty() && list.getFirst() instanceof Map -> {
                    out.append('\n');
                    list.forEach(item -> block(out, (Map<?, ?>) item, deeper + "- ", deeper + "  "));
                }
                case String text
                when text.equals(text.strip() + "\n")
                        && !text.isBlank()
                        && !UNPRINTABLE.matcher(text).find() -> {
                    out.append(" |\n");
                    text.lines()
                            .forEach(line -> out.append(line.isEmpty() ? "" : deeper + line)
                                    .append('\n'));
                }
                case null, default ->
                    out.append(' ').append(flow(field.getValue())).append('\n');
            }
        }
    }

    private static String flow(@Nullable Object value) {
        if (value instanceof List<?> list)
            return list.stream().map(YamlText::flow).collect(Collectors.joining(", ", "[", "]"));
        if (value instanceof String text && PLAIN.matcher(text).matches()) return text;
        if (value instanceof String text
                && text.contains("\"")
                && !text.contains("\n")
                && !UNPRINTABLE.matcher(text).find()) return "'" + text.replace("'", "''") + "'";
        return UNPRINTABLE
                .matcher(Json.line(value))
                .replaceAll(found -> "\\\\u%04X".formatted((int) found.group().charAt(0)));
    }
}
