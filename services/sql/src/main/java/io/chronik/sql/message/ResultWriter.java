package io.chronik.sql.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.csv.CsvCells;
import io.chronik.protocol.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes the pages of one result. Only NDJSON can hold an error. In the other formats a page with an error writes
/// nothing, which leaves JSON and Parquet invalid, and the caller must report it.
///
/// It writes row by row, because the text of a page can be far larger than the page.
public final class ResultWriter {
    private final ResultFormat format;
    private final OutputStream out;
    private boolean hasColumns;
    private boolean hasRows;

    /// Does not flush or close `out`, which should be buffered.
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
        switch (format) {
            case JSON -> writeDocument(page, begins);
            case NDJSON -> writeLine(page, begins);
            case JSON_LINES -> {
                for (var rows = JsonCells.objects(page); rows.hasNext(); ) writeJson(Json.line(rows.next()) + "\n");
            }
            case CSV, EXACT_CSV -> writeCsv(page, begins);
            case PARQUET -> out.write(page.data());
        }
    }

    private void writeDocument(SqlPage page, boolean begins) throws IOException {
        if (begins) writeJson("{\"columns\":" + Json.line(page.columns()) + ",\"rows\":[");
        writeArrays(page);
        if (page.isLast())
            writeJson("],\"truncated\":" + page.isTruncated() + ",\"stats\":" + Json.line(page.stats()) + "}\n");
    }

    private void writeLine(SqlPage page, boolean begins) throws IOException {
        writeJson(begins ? "{\"columns\":" + Json.line(page.columns()) + "," : "{");
        if (page.data().length > 0) {
            hasRows = false;
            writeJson("\"rows\":[");
            writeArrays(page);
            writeJson("],");
        }
        writeJson("\"stats\":" + Json.line(page.stats()));
        if (page.isLast()) {
            String end = page.error()
                    .map(error -> "\"error\":" + Json.line(error))
                    .orElse("\"truncated\":" + page.isTruncated());
            writeJson(",\"done\":true," + end);
        }
        writeJson("}\n");
    }

    private void writeArrays(SqlPage page) throws IOException {
        for (var rows = JsonCells.arrays(page); rows.hasNext(); hasRows = true) {
            if (hasRows) out.write(',');
            writeJson(Json.line(rows.next()));
        }
    }

    /// Escapes DEL and the C1 controls. They are valid in a JSON string, but a terminal acts on some of them.
    private void writeJson(String text) throws IOException {
        int first = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c < 0x7f || c > 0x9f) continue;
            out.write((text.substring(first, at) + "\\u00" + Integer.toHexString(c)).getBytes(UTF_8));
            first = at + 1;
        }
        out.write(text.substring(first).getBytes(UTF_8));
    }

    private String csvCell(String text) {
        return format == ResultFormat.EXACT_CSV ? CsvCells.exact(text) : CsvCells.quotedIfNeeded(text);
    }

    private void writeCsv(SqlPage page, boolean begins) throws IOException {
        if (begins)
            out.write(page.columns().stream()
                    .map(column -> csvCell(column.name()))
                    .collect(Collectors.joining(",", "", "\r\n"))
                    .getBytes(UTF_8));
        List<CellKind> kinds = page.columns().stream().map(CellKind::of).toList();
        for (var rows = page.rowStream().iterator(); rows.hasNext(); ) {
            List<@Nullable String> row = rows.next();
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                String cell = row.get(i);
                if (i > 0) text.append(',');
                if (cell != null) text.append(kinds.get(i) == CellKind.NUMBER ? cell : csvCell(cell));
            }
            out.write(text.append("\r\n").toString().getBytes(UTF_8));
        }
    }
}
