package io.chronik.iceberg.table;

import io.chronik.base.BoundedCache;
import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.files.Workspace;
import io.chronik.objectstore.Content;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.iceberg.inmemory.InMemoryInputFile;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;

/// Gives Iceberg's library the metadata files of one table. Thread-safe.
@SuppressWarnings("serial") // It never leaves the process.
final class StoreFiles implements FileIO {
    /// Manifests and their lists by URL. They never change.
    private static final BoundedCache<String, byte[]> CACHE = new BoundedCache<>(8 << 20);

    private final Workspace workspace;

    StoreFiles(Workspace workspace) {
        this.workspace = workspace;
    }

    @Override
    public InputFile newInputFile(String url) {
        byte[] bytes = CACHE.get(url);
        return new InMemoryInputFile(url, bytes != null ? bytes : download(url));
    }

    byte[] download(String url) {
        Path path = workspace.newPath();
        var _ = workspace.store().call(new StoreCall.Download(workspace.keys().keyOf(url), path.toString(), -1));
        try {
            byte[] bytes = Files.readAllBytes(path);
            Files.delete(path);
            remember(url, bytes);
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void upload(String url, byte[] bytes) {
        try {
            Path path = Files.write(workspace.newPath(), bytes);
            var _ = workspace
                    .store()
                    .call(new StoreCall.Upload(
                            workspace.keys().keyOf(url),
                            path.toString(),
                            bytes.length,
                            Content.of(bytes).crc32c()));
            remember(url, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void remember(String url, byte[] bytes) {
        if (url.endsWith(".avro")) CACHE.put(url, bytes, bytes.length);
    }

    @Override
    public OutputFile newOutputFile(String url) {
        return new OutputFile() {
            @Override
            public PositionOutputStream create() {
                return new Upload(url);
            }

            @Override
            public PositionOutputStream createOrOverwrite() {
                return create();
            }

            @Override
            public String location() {
                return url;
            }

            @Override
            public InputFile toInputFile() {
                return newInputFile(url);
            }
        };
    }

    /// Only a [Sweep] deletes, because the library cannot know whether its change is committed.
    @Override
    public void deleteFile(String url) {}

    private final class Upload extends PositionOutputStream {
        private final String url;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private boolean isUploaded;

        Upload(String url) {
            this.url = url;
        }

        @Override
        public long getPos() {
            return bytes.size();
        }

        @Override
        public void write(int value) {
            bytes.write(value);
        }

        @Override
        public void write(byte[] values, int start, int length) {
            bytes.write(values, start, length);
        }

        @Override
        public void close() {
            if (!isUploaded) upload(url, bytes.toByteArray());
            isUploaded = true;
        }
    }
}
