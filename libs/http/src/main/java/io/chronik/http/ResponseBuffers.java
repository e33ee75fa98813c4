package io.chronik.http;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Response.Body;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Holds responses until their clients have read them, so that a slow client neither keeps a handler's resources nor
/// uses an unbounded part of the heap. Responses share a part of the heap, and what does not fit there goes to
/// temporary files (`docs/design/features.md`). Thread-safe.
public final class ResponseBuffers {
    private static final int BLOCK_BYTES = 16 << 10;
    private static final int HEAP_SHARE = 16;
    private static final long MAX_FILE_BYTES = 1L << 30;

    private final Semaphore heapBlocks;
    private final Semaphore fileBlocks;
    private final long fileBytes;
    private final Path directory;

    ResponseBuffers(long heapBytes, long fileBytes, Path directory) {
        this.heapBlocks = new Semaphore(Math.toIntExact(heapBytes / BLOCK_BYTES));
        this.fileBlocks = new Semaphore(Math.toIntExact(fileBytes / BLOCK_BYTES));
        this.fileBytes = fileBytes;
        this.directory = directory;
    }

    static ResponseBuffers forHeap(long heapBytes) {
        return new ResponseBuffers(
                Math.min(heapBytes / HEAP_SHARE, MAX_FILE_BYTES),
                MAX_FILE_BYTES,
                Path.of(System.getProperty("java.io.tmpdir")));
    }

    /// Stores what `body` writes. The caller releases the result.
    ///
    /// @throws HttpError when there is no room
    public Body store(Body body) {
        Buffer buffer = new Buffer();
        boolean isStored = false;
        try {
            body.writeTo(buffer.input);
            isStored = true;
            return buffer;
        } catch (IOException e) {
            throw new HttpError(
                    503,
                    "the response does not fit in memory and cannot be buffered in " + directory
                            + " (java.io.tmpdir), which must be writable and have free space");
        } finally {
            if (!isStored) buffer.release();
        }
    }

    /// One response: full blocks on the heap, then full blocks in a file, then the block that is being filled. Used
    /// by one thread.
    private final class Buffer implements Body {
        private final ArrayDeque<ByteBuffer> blocks = new ArrayDeque<>();
        private @Nullable FileChannel file;
        private int blocksInFile;
        private ByteBuffer last = ByteBuffer.allocate(BLOCK_BYTES);

        private final OutputStream input = new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                for (int done = 0; done < count; ) {
                    if (!last.hasRemaining()) storeLast();
                    int more = Math.min(count - done, last.remaining());
                    last.put(bytes, from + done, more);
                    done += more;
                }
            }
        };

        private void storeLast() throws IOException {
            if (file == null && heapBlocks.tryAcquire()) {
                blocks.add(last);
                last = ByteBuffer.allocate(BLOCK_BYTES);
                return;
            }
            if (!fileBlocks.tryAcquire())
                throw new HttpError(
                        429,
                        "this node is busy: it buffers at most " + (fileBytes >> 20)
                                + " MiB of responses for clients that read slowly; try again");
            blocksInFile++;
            // On Unix the file loses its name at once, so a crash leaves no records behind.
            if (file == null)
                file = FileChannel.open(
                        Files.createTempFile(directory, "chronik-response-", ""), READ, WRITE, DELETE_ON_CLOSE);
            for (last.flip(); last.hasRemaining(); ) file.write(last);
            last.clear();
        }

        /// Can be called once.
        @Override
        public void writeTo(OutputStream out) throws IOException {
            while (!blocks.isEmpty()) {
                out.write(blocks.element().array());
                blocks.remove();
                heapBlocks.release();
            }
            if (file != null) Channels.newInputStream(file.position(0)).transferTo(out);
            out.write(last.array(), 0, last.position());
        }

        @Override
        public void release() {
            heapBlocks.release(blocks.size());
            blocks.clear();
            fileBlocks.release(blocksInFile);
            blocksInFile = 0;
            try {
                if (file != null) file.close();
            } catch (IOException ignored) {
                // Nobody reads the file any more.
            }
        }
    }
}
