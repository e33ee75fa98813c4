package io.chronik.admin.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes the pages of one result. Only NDJSON can hold an error. In the other formats a page with an error writes
/// nothing, which leaves JSON and Parquet invalid, and the caller must report it.
public final class ResultWriter {
    /// Valid in a JSON string, but a terminal acts on some of them.
    private static final Pattern CONTROLS = Pattern.compile("[\\x7f-\\x9f]");

    private final ResultFormat format;
    private final OutputStream out;
    private boolean hasColumns;
    private boolean hasRows;

    /// Does not flush or close `out`.
    public ResultWriter(ResultFormat format, OutputStream out) {
        this.format = format;
        this.out = out;
    }

    public void write(SqlPage page) throws IOException {
        if (page.error().isPresent() && format != ResultFormat.NDJSON) return;
        boolean begins = !hasColumns
                && page.error().isEmpty()
                && (page.isLast() || !page.columns().isEmpty());
        hasColumns |= begins;
        out.write(
                switch (format) {
                    case JSON -> json(document(page, begins));
                    case NDJSON -> json(line(page, begins));
                    case JSON_LINES -> json(objects(page));
                    case CSV -> csv(page, begins).getBytes(UTF_8);
                    case PARQUET -> page.data();
                });
    }

    private String document(SqlPage page, boolean begins) {
        StringBuilder text = new StringBuilder();
        if (begins)
            text.append("{\"columns\":").append(Json.line(page.columns())).append(",\"rows\":[");
        if (page.data().length > 0) {
            String rows = Json.line(JsonCells.arrays(page));
            text.append(hasRows ? "," : "").append(rows, 1, rows.length() - 1);
            hasRows = true;
        }
        if (page.isLast())
            text.append("],\"truncated\":" + page.isTruncated() + ",\"stats\":" + Json.line(page.stats()) + "}\n");
        return text.toString();
    }

    private static String line(SqlPage page, boolean begins) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (begins) fields.put("columns", page.columns());
        if (page.data().length > 0) fields.put("rows", JsonCells.arrays(page));
        fields.put("stats", page.stats());
        if (page.isLast()) fields.put("done", true);
        if (page.isLast() && page.error().isEmpty()) fields.put("truncated", page.isTruncated());
        fields.put("error", page.error());
        return Json.line(fields) + "\n";
    }

    private static String objects(SqlPage page) {
        return JsonCells.objects(page).stream()
                .map(row -> Json.line(row) + "\n")
                .collect(Collectors.joining());
    }

    private static byte[] json(String text) {
        return CONTROLS.matcher(text)
                .replaceAll(
                        found -> "\\\\u00" + Integer.toHexString(found.group().charAt(0)))
                .getBytes(UTF_8);
    }

    private static String csv(SqlPage page, boolean begins) {
        StringBuilder text = new StringBuilder();
        if (begins)
            text.append(page.columns().stream()
                    .map(column -> CsvCells.quotedIfNeeded(column.name()))
                    .collect(Collectors.joining(",", "", "\r\n")));
        List<CellKind> kinds = page.columns().stream().map(CellKind::of).toList();
        for (List<@Nullable String> row : page.rows()) {
            for (int i = 0; i < row.size(); i++) {
                String cell = row.get(i);
                if (i > 0) text.append(',');
                if (cell != null) text.append(kinds.get(i) == CellKind.NUMBER ? cell : CsvCells.quotedIfNeeded(cell));
            }
            text.append("\r\n");
        }
        return text.toString();
    }
}
