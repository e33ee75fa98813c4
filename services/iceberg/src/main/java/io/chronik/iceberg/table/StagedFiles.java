package io.chronik.iceberg.table;

import static java.util.Objects.requireNonNull;

import io.chronik.iceberg.files.FileConverter;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.objectstore.Content;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.RecordCodec;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;

/// The copies that a conversion has written so far. No snapshot has them yet. Not thread-safe.
final class StagedFiles {
    /// @param keys by the URL of a source file: the object that describes its copy, and the copy's files
    private record Index(Map<String, List<String>> keys) {}

    private final TableKeys table;
    private final StoreFiles files;
    private final Map<String, List<String>> keys = new TreeMap<>();

    StagedFiles(TableKeys table, StoreFiles files, Optional<String> index) {
        this.table = table;
        this.files = files;
        index.ifPresent(key -> keys.putAll(read(Index.class, key).keys()));
    }

    boolean has(DataFile source) {
        return keys.containsKey(source.location());
    }

    FileConverter.Copy copyOf(DataFile source) {
        return read(
                FileConverter.Copy.class,
                requireNonNull(keys.get(source.location())).getFirst());
    }

    void add(DataFile source, FileConverter.Copy copy) {
        List<String> own = new ArrayList<>(List.of(write(FileConverter.Copy.class, copy)));
        copy.data().ifPresent(data -> own.add(data.file().key()));
        copy.deletes().ifPresent(deletes -> own.add(deletes.key()));
        keys.put(source.location(), own);
    }

    Stream<String> keys() {
        return keys.values().stream().flatMap(List::stream);
    }

    void clear() {
        keys.clear();
    }

    /// Returns the key of the index.
    String save() {
        return write(Index.class, new Index(keys));
    }

    private <T> String write(Class<T> type, T value) {
        byte[] bytes = RecordCodec.write(type, value);
        String key = table.metadata(UUID.randomUUID() + suffix(bytes));
        files.upload(table.urlOf(key), bytes);
        return key;
    }

    private <T> T read(Class<T> type, String key) {
        byte[] bytes = files.download(table.urlOf(key));
        if (!key.endsWith(suffix(bytes)))
            throw new Failure(
                    table.urlOf(key) + " is damaged: its checksum is wrong; restore it from a copy of the store");
        return RecordCodec.read(type, bytes);
    }

    private static String suffix(byte[] bytes) {
        return "-" + HexFormat.of().toHexDigits(Content.of(bytes).crc32c()) + ".conversion";
    }
}
