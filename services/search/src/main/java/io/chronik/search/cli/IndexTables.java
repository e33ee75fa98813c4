package io.chronik.search.cli;

import io.chronik.commands.output.Table;
import io.chronik.protocol.JsonObject;
import io.chronik.protocol.balancing.ByteSize;
import io.chronik.search.message.IndexStatus;
import java.util.List;
import java.util.Locale;

/// The tables of `--status` and `--mapping`.
final class IndexTables {
    private IndexTables() {}

    static Table status(List<IndexStatus> indexes) {
        Table table = new Table(
                "TOPIC",
                "NODE",
                "STATE",
                "RECORDS",
                "SIZE",
                "LAG",
                "UNDECODABLE",
                "SKIPPED-FIELDS",
                "REJECTED-VECTORS",
                "UNMATCHED-FIELDS");
        for (IndexStatus index : indexes) {
            table.row(
                    index.topic(),
                    index.node(),
                    index.state().name().toLowerCase(Locale.ROOT),
                    index.documents(),
                    ByteSize.text(index.sizeBytes()).replace(" ", ""),
                    index.lagOffsets(),
                    unlessZero(index.undecodableRecords()),
                    unlessZero(index.skippedFields()),
                    unlessZero(index.rejectedVectors()),
                    String.join(",", index.unmatchedFields()));
        }
        return table.hideIfEmpty("UNDECODABLE", "SKIPPED-FIELDS", "REJECTED-VECTORS", "UNMATCHED-FIELDS");
    }

    /// `json` is the response of `_mapping`.
    static Table mapping(String json) {
        Table table = new Table("TOPIC", "FIELD", "TYPE");
        JsonObject topics = JsonObject.parse(json);
        for (String topic : topics.fields().keySet())
            addFields(table, topic, "", topics.object(topic).object("mappings"));
        return table;
    }

    private static void addFields(Table table, String topic, String prefix, JsonObject parent) {
        for (String kind : List.of("properties", "fields")) {
            JsonObject children = parent.object(kind);
            for (String name : children.fields().keySet()) {
                JsonObject field = children.object(name);
                field.object("meta")
                        .find("types")
                        .or(() -> field.find("type"))
                        .ifPresent(type -> table.row(topic, prefix + name, type));
                addFields(table, topic, prefix + name + ".", field);
            }
        }
    }

    private static String unlessZero(long count) {
        return count == 0 ? "" : Long.toString(count);
    }
}
