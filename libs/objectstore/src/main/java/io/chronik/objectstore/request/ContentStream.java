package io.chronik.objectstore.request;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.StoreFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32C;

/// The bytes of a [Content], checked against its size and checksum before the last of them are handed out. A store
/// that ignores checksums therefore still never completes an object with other bytes than were promised.
public final class ContentStream extends InputStream {
    private static final int BUFFER_BYTES = 128 * 1024;

    private final Content content;
    private final StoreRequest request;
    private final InputStream in;
    private final CRC32C crc = new CRC32C();
    private long remainingBytes;

    public ContentStream(Content content, StoreRequest request) {
        this.content = content;
        this.request = request;
        this.remainingBytes = content.sizeBytes();
        try {
            this.in = content.open();
        } catch (IOException | RuntimeException e) {
            throw request.failure(Kind.CONTENT, "its content cannot be opened: " + e, e);
        }
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) {
        if (remainingBytes == 0) return -1;
        int count;
        try {
            count = in.read(buffer, offset, (int) Math.min(length, remainingBytes));
        } catch (IOException | RuntimeException e) {
            throw request.failure(Kind.CONTENT, "its content cannot be read: " + e, e);
        }
        if (count < 0)
            throw request.failure(Kind.CONTENT, "its content ended " + remainingBytes + " bytes early.", null);
        boolean isSummed = !content.checksItself();
        if (isSummed) crc.update(buffer, offset, count);
        remainingBytes -= count;
        if (isSummed && remainingBytes == 0 && (int) crc.getValue() != content.crc32c()) {
            throw request.failure(Kind.CONTENT, "its content does not match its checksum.", null);
        }
        request.onTransferred(count);
        return count;
    }

    @Override
    public long transferTo(OutputStream out) throws IOException {
        long totalBytes = remainingBytes;
        byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, totalBytes)];
        for (int count; (count = read(buffer, 0, buffer.length)) >= 0; ) out.write(buffer, 0, count);
        return totalBytes;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
