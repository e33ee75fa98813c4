package io.chronik.iceberg;

import static java.util.Objects.requireNonNull;

import io.chronik.objectstore.MemoryStore;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.apache.iceberg.inmemory.InMemoryInputFile;
import org.apache.iceberg.inmemory.InMemoryOutputFile;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;

/// Another engine's access to the store, which its faults do not reach.
@SuppressWarnings("serial")
record MemoryFiles(MemoryStore store) implements FileIO {
    static String keyOf(String url) {
        return url.substring(TestTable.URL.length() + 1);
    }

    @Override
    public InputFile newInputFile(String url) {
        return new InMemoryInputFile(url, requireNonNull(store.objects().get(keyOf(url)), url));
    }

    @Override
    public OutputFile newOutputFile(String url) {
        return new InMemoryOutputFile(url, new InMemoryFileIO() {
            @Override
            public void addFile(String location, byte[] contents) {
                store.objects().put(keyOf(location), contents);
            }
        });
    }

    @Override
    public void deleteFile(String url) {
        store.objects().remove(keyOf(url));
    }
}
