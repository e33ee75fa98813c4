package io.chronik.bench.machine;

import io.chronik.log.disk.FileDisk;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/// The least work of a server that verifies what it sends: it reads and checksums each MiB of a file, and then sends it
/// over loopback with `sendfile`.
public final class ReadFloor {
    private static final int FILE_BYTES = 256 << 20;
    private static final int SENT_BYTES = 1 << 20;
    private static final int READ_BYTES = 256 << 10;
    private static final int RUNS = 3;

    private ReadFloor() {}

    /// The median CPU time of the sending thread. With `isCold`, the file is not in the page cache.
    public static double cpuSecondsPerGib(Path directory, boolean isCold) {
        try {
            Path path = Files.createTempFile(directory, "floor-", "");
            try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                ByteBuffer piece = ByteBuffer.allocateDirect(READ_BYTES);
                while (file.size() < FILE_BYTES) file.write(piece.clear());
                file.force(false);
                long[] timesNs = new long[1 + RUNS];
                for (int i = 0; i < timesNs.length; i++) {
                    // The first run is not counted. It leaves the pages as a reader finds them.
                    if (isCold || i == 0) new FileDisk().dropCached(path, 0, Long.MAX_VALUE);
                    timesNs[i] = sendNs(file, piece);
                }
                Arrays.sort(timesNs, 1, timesNs.length);
                return timesNs[1 + RUNS / 2] / 1e9 * (1 << 30) / FILE_BYTES;
            } finally {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long sendNs(FileChannel file, ByteBuffer piece) throws IOException {
        try (var listener =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel client = SocketChannel.open(listener.getLocalAddress());
                SocketChannel server = listener.accept()) {
            var received = CompletableFuture.runAsync(() -> receive(client), Thread::startVirtualThread);
            long beginNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            CRC32C crc = new CRC32C();
            for (long sent = 0, read = 0; sent < FILE_BYTES; ) {
                for (long end = read + SENT_BYTES; read < end; crc.update(piece.flip()))
                    read += file.read(piece.clear(), read);
                while (sent < read) sent += file.transferTo(sent, read - sent, server);
            }
            long usedNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beginNs;
            received.join();
            return usedNs;
        }
    }

    private static void receive(SocketChannel client) {
        ByteBuffer piece = ByteBuffer.allocateDirect(READ_BYTES);
        try {
            for (long received = 0; received < FILE_BYTES; received += piece.position())
                if (client.read(piece.clear()) < 0) throw new EOFException();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
