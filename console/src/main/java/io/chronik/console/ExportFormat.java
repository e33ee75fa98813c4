package io.chronik.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.Json;
import io.chronik.admin.record.FoundRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The forms in which whole records leave.
enum ExportFormat {
    /// As in a page of a search.
    SINGLE,
    /// As `chronik consume` prints them and `--seed` takes them.
    JSON_LINES,
    /// RFC 4180, for spreadsheets.
    CSV;

    /// What a spreadsheet would run, also behind blanks.
    private static final Pattern FORMULA = Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\p{C}]*+[=+\\-@＝＋－＠]");

    /// The same behind what a spreadsheet that splits at semicolons or tabs takes for the end of a cell.
    private static final Pattern INNER_FORMULA = Pattern.compile("([;\\t\\r\\n])(?=[ \"]{0,20}[=+\\-@])");

    String type() {
        return switch (this) {
            case SINGLE -> "application/json";
            case JSON_LINES -> "application/x-ndjson";
            case CSV -> "text/csv; charset=utf-8";
        };
    }

    /// Without the byte-order mark Excel takes it for the code page of its machine.
    void begin(OutputStream out) throws IOException {
        if (this == CSV)
            out.write("\ufeffpartition,offset,time,key,keyEncoding,value,valueEncoding,headers\r\n".getBytes(UTF_8));
    }

    void write(String topic, FoundRecord record, OutputStream out) throws IOException {
        if (this == CSV) out.write(row(record).getBytes(UTF_8));
        else Json.send(this == SINGLE ? record : consumed(topic, record), out);
        out.write('\n');
    }

    private static String row(FoundRecord record) {
        return record.partition() + "," + record.offset() + "," + Instant.ofEpochMilli(record.timestamp()) + ","
                + cells(record.key()) + "," + cells(record.value()) + "," + cell(Json.line(headers(record))) + "\r";
    }

    private static String cells(FoundRecord.@Nullable Payload payload) {
        return payload == null
                ? ",null"
                : cell(written(payload)) + (payload.text().isPresent() ? ",text" : ",base64");
    }

    static String cell(String text) {
        String inner = INNER_FORMULA.matcher(text).replaceAll("$1'");
        return "\"" + (FORMULA.matcher(text).lookingAt() ? "'" : "") + inner.replace("\"", "\"\"") + "\"";
    }

    private static Map<String, @Nullable Object> consumed(String topic, FoundRecord record) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("topic", topic);
        fields.put("partition", record.partition());
        fields.put("offset", record.offset());
        fields.put("timestamp", record.timestamp());
        put(fields, "key", record.key());
        put(fields, "value", record.value());
        fields.put("headers", headers(record));
        if (record.moreHeaders()) fields.put("moreHeaders", true);
        return fields;
    }

    private static List<Object> headers(FoundRecord record) {
        List<Object> headers = new ArrayList<>();
        for (FoundRecord.Header header : record.headers()) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>(Map.of("key", header.key()));
            put(fields, "value", header.value());
            headers.add(fields);
        }
        return headers;
    }

    private static void put(Map<String, @Nullable Object> fields, String name, FoundRecord.@Nullable Payload payload) {
        fields.put(name, payload == null ? null : written(payload));
        if (payload != null && payload.text().isEmpty()) fields.put(name + "Encoding", "base64");
    }

    private static String written(FoundRecord.Payload payload) {
        return payload.text().or(payload::base64).orElseThrow();
    }
}
