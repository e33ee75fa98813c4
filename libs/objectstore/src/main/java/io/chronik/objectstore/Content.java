package io.chronik.objectstore;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;

/// The bytes of an object to be written.
public interface Content {
    long sizeBytes();

    /// The CRC-32C of all bytes.
    int crc32c();

    /// Whether the stream throws rather than hand out a byte that [#crc32c] does not cover, so that the bytes need not
    /// be summed again before they are sent.
    default boolean checksItself() {
        return false;
    }

    /// Called once for each attempt, on a thread of the store, which also reads and closes the stream. The stream may
    /// block on the disk. If it throws, the object is not written.
    InputStream open() throws IOException;

    static Content of(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return new Content() {
            @Override
            public long sizeBytes() {
                return bytes.length;
            }

            @Override
            public int crc32c() {
                return (int) crc.getValue();
            }

            @Override
            public InputStream open() {
                return new ByteArrayInputStream(bytes);
            }
        };
    }
}
