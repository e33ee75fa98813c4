package io.chronik.console.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.csv.CsvCells;
import io.chronik.admin.record.FoundRecord;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The formats in which complete records are sent.
enum ExportFormat {
    /// One record, with the same fields as in a search result.
    SINGLE,
    /// Records as `chronik consume` prints them and `--seed` takes them.
    JSON_LINES,
    /// RFC 4180, for spreadsheets.
    CSV;

    String type() {
        return switch (this) {
            case SINGLE -> Response.JSON;
            case JSON_LINES -> "application/x-ndjson";
            case CSV -> "text/csv; charset=utf-8";
        };
    }

    /// Without the byte-order mark, Excel reads CSV in the machine's code page.
    void begin(OutputStream out) throws IOException {
        if (this == CSV)
            out.write("\ufeffpartition,offset,time,key,keyEncoding,value,valueEncoding,headers\r\n".getBytes(UTF_8));
    }

    void write(String topic, FoundRecord record, OutputStream out) throws IOException {
        if (this == CSV) out.write(row(record).getBytes(UTF_8));
        else
            Response.jsonBody(this == SINGLE ? record : consumed(topic, record)).writeTo(out);
    }

    private static String row(FoundRecord record) {
        return record.partition() + "," + record.offset() + "," + Instant.ofEpochMilli(record.timestamp()) + ","
                + cells(record.key()) + "," + cells(record.value()) + "," + cell(Json.line(headers(record))) + "\r\n";
    }

    private static String cells(FoundRecord.@Nullable Payload payload) {
        return payload == null
                ? ",null"
                : cell(written(payload)) + (payload.text().isPresent() ? ",text" : ",base64");
    }

    static String cell(String text) {
        return CsvCells.quoted(text);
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
        if (payload != null) fields.put(name + "Schema", payload.schema());
    }

    private static String written(FoundRecord.Payload payload) {
        return payload.text().or(payload::base64).orElseThrow();
    }
}
