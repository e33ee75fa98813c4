package io.chronik.admin.schema.migration;

import io.chronik.admin.schema.SchemaVersion;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A snapshot as JSON Lines. The header counts the entries, so that a truncated file is noticed.
///
///     {"format":"chronik-schemas","version":1,"entries":4}
///     {"subject":"orders-value","version":1,"id":1,"guid":"...","deleted":false,"schemaType":"AVRO","schema":"..."}
///     {"subject":"","config":{"compatibilityLevel":"BACKWARD"}}
///     {"subject":"orders-value","mode":"READONLY"}
///     {"context":"","maxId":7}
public final class ExportFile {
    private static final String FORMAT = "chronik-schemas";
    private static final int VERSION = 1;

    private record Header(String format, int version, int entries) {}

    private record ConfigEntry(String subject, Json.Raw config) {}

    private record ModeEntry(String subject, String mode) {}

    private record MaxIdEntry(String context, int maxId) {}

    private ExportFile() {}

    /// The lines of the file, without line ends.
    public static Stream<String> lines(RegistrySnapshot snapshot) {
        List<Object> entries = new ArrayList<>();
        snapshot.versions().forEach(version -> entries.add(version.fields()));
        snapshot.configs().forEach((subject, config) -> entries.add(new ConfigEntry(subject, new Json.Raw(config))));
        snapshot.modes().forEach((subject, mode) -> entries.add(new ModeEntry(subject, mode)));
        snapshot.maxIds().forEach((context, id) -> entries.add(new MaxIdEntry(context, id)));
        entries.addFirst(new Header(FORMAT, VERSION, entries.size()));
        return entries.stream().map(Json::line);
    }

    /// @throws Failure that names the line or entry
    public static RegistrySnapshot parse(String text) {
        List<JsonObject> objects = JsonObject.parseAll(text, Integer.MAX_VALUE);
        checkHeader(objects.isEmpty() ? JsonObject.EMPTY : objects.getFirst(), objects.size() - 1);
        Map<VersionKey, SchemaVersion> versions = new LinkedHashMap<>();
        Map<String, String> configs = new TreeMap<>();
        Map<String, String> modes = new TreeMap<>();
        Map<String, Integer> maxIds = new TreeMap<>();
        for (int i = 1; i < objects.size(); i++) {
            JsonObject entry = objects.get(i);
            try {
                if (entry.has("config")) {
                    var _ = entry.object("config");
                    configs.put(entry.text("subject"), entry.text("config"));
                } else if (entry.has("mode")) {
                    modes.put(entry.text("subject"), entry.text("mode"));
                } else if (entry.has("maxId")) {
                    long maxId = entry.number("maxId", 0, Integer.MAX_VALUE).orElse(0L);
                    maxIds.put(entry.text("context"), (int) maxId);
                } else {
                    SchemaVersion version = SchemaVersion.of(entry);
                    if (versions.put(VersionKey.of(version), version) != null)
                        throw new Failure(version.label() + " appears twice");
                }
            } catch (Failure e) {
                throw new Failure("entry " + i + " after the header: " + e.getMessage(), e);
            }
        }
        return new RegistrySnapshot(List.copyOf(versions.values()), configs, modes, maxIds);
    }

    private static void checkHeader(JsonObject header, int entries) {
        if (!header.find("format").equals(Optional.of(FORMAT)))
            throw new Failure("this is not a file from `chronik schema export`");
        if (!header.text("version").equals(Integer.toString(VERSION)))
            throw new Failure("the file has format version " + header.text("version") + ", and this Chronik reads"
                    + " version " + VERSION + "; import it with a newer Chronik");
        if (!header.text("entries").equals(Integer.toString(entries)))
            throw new Failure("the header announces " + header.text("entries") + " entries, and the file has " + entries
                    + "; export it again, or correct the header if you removed entries");
    }
}
