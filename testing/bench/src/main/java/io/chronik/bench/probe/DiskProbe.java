package io.chronik.bench.probe;

import io.chronik.bench.broker.Directories;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/// Measures the latency and throughput of durable writes to one or many files, with fdatasync and with syncfs, for
/// appends and for overwrites.
public final class DiskProbe implements AutoCloseable {
    /// Key of a syncfs after 32 KiB to each of 1,000 files: what a half of the commit journal leaves them.
    public static final String THOUSAND_FILES = "syncfs1000Files32Kib";

    private static final int[] SIZES_KIB = {1, 4, 16, 64, 256, 1024};
    private static final int[] MANY_FILES = {64, 1000};
    private static final int[] THREADS = {1, 4, 16};
    private static final int NODES = 3;
    private static final int NODE_FILES = 12;

    /// A little more than 64 KiB: as batches are, no multiple of a page.
    private static final int NODE_FILE_BYTES = 85 << 10;

    private static final int NODE_ROUNDS = 150;

    private static final Duration STALL = Duration.ofMillis(20);
    private static final Duration STEADY = Duration.ofSeconds(3);
    private static final Duration MAX_SETTLING = Duration.ofSeconds(30);

    private final Path directory;
    private final Disk disk = new FileDisk();

    public DiskProbe(Path work) throws IOException {
        Files.createDirectories(work);
        this.directory = Files.createTempDirectory(work, "probe-");
    }

    /// Milliseconds that one fdatasync of a file takes to which 1 KiB was appended: the median of 300.
    public double fsyncMs() throws IOException {
        Measurement appended = new Measurement("fsync", "", 1, 1024, 300, false);
        Double median = run(appended, files -> syncEach(files, 1)).figures().get(Limit.P50_MS);
        return median == null ? Double.NaN : median;
    }

    /// Returns when the disk has not stalled for a while, or after [#MAX_SETTLING]. A virtual machine reports freed
    /// memory to its host every two seconds, and its disk can stand still meanwhile.
    public void awaitSteady() throws IOException {
        try (DiskFile file = disk.open(directory.resolve("steady"), true)) {
            ByteBuffer block = ByteBuffer.allocateDirect(Disk.PAGE_BYTES);
            long beginNs = System.nanoTime();
            long steadySinceNs = beginNs;
            for (long nowNs = beginNs; nowNs - steadySinceNs < STEADY.toNanos(); nowNs = System.nanoTime()) {
                if (nowNs - beginNs > MAX_SETTLING.toNanos()) return;
                file.write(block.clear(), 0);
                file.sync();
                LockSupport.parkNanos(1_000_000);
                if (System.nanoTime() - nowNs > STALL.toNanos()) steadySinceNs = System.nanoTime();
            }
        }
    }

    /// Key of fdatasync of one file to which `kib` KiB were appended.
    public static String append(int kib) {
        return "fdatasyncAppend" + kib + "Kib";
    }

    /// Key of fdatasync of one file in which `kib` KiB were written over blocks that it has.
    public static String overwrite(int kib) {
        return "fdatasyncOverwrite" + kib + "Kib";
    }

    /// Key of what three nodes write together that share this disk, each in rounds of a syncfs after
    /// [#NODE_FILE_BYTES] to each of its [#NODE_FILES] files: appended, or over blocks that the files have.
    public static String threeNodes(boolean over) {
        return over ? "threeNodesOverwrite" : "threeNodesAppend";
    }

    /// Key of one syncfs of `files` files to each of which 4 KiB were appended.
    public static String syncfs(int files) {
        return "syncfs" + files + "Files";
    }

    List<Limit> run() throws IOException {
        List<Limit> limits = new ArrayList<>();
        for (boolean over : new boolean[] {false, true}) {
            for (int kib : SIZES_KIB) {
                String key = over ? overwrite(kib) : append(kib);
                String what = "fdatasync, " + kib + " KiB " + (over ? "over blocks it has" : "appended");
                limits.add(run(
                        new Measurement(key, what, 1, kib << 10, kib >= 256 ? 100 : 200, over),
                        files -> syncEach(files, 1)));
            }
        }
        Optional<Disk.FileSystemSync> together = disk.fileSystemSync(directory);
        if (together.isPresent()) {
            for (int count : new int[] {1, 64, 1000}) {
                String what = "syncfs, 4 KiB appended to each of " + count;
                limits.add(run(
                        new Measurement(syncfs(count), what, count, 4096, rounds(count), false),
                        files -> together.get().sync()));
            }
            limits.add(run(
                    new Measurement(
                            THOUSAND_FILES,
                            "syncfs, 32 KiB appended to each of 1000",
                            1000,
                            32 << 10,
                            rounds(1000),
                            false),
                    files -> together.get().sync()));
            together.get().close();
            for (boolean over : new boolean[] {false, true}) limits.add(runThreeNodes(over));
        }
        for (int count : MANY_FILES) {
            for (int threads : THREADS) {
                String what =
                        "fdatasync of each of " + count + " by " + threads + (threads == 1 ? " thread" : " threads");
                String key = "fdatasync" + count + "Files" + threads + "Threads";
                limits.add(run(
                        new Measurement(key, what, count, 4096, rounds(count), false),
                        files -> syncEach(files, threads)));
            }
        }
        return limits;
    }

    private Limit runThreeNodes(boolean over) throws IOException {
        String what = "three at once: syncfs, 85 KiB " + (over ? "over blocks of" : "appended to") + " each of 12";
        Measurement measurement =
                new Measurement(threeNodes(over), what, NODE_FILES, NODE_FILE_BYTES, NODE_ROUNDS, over);
        List<Limit> nodes = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(NODES)) {
            List<Future<Limit>> running = new ArrayList<>();
            for (int node = 0; node < NODES; node++) {
                Path own = Files.createDirectory(directory.resolve(measurement.key + node));
                running.add(pool.submit(() -> runNode(measurement, own)));
            }
            for (Future<Limit> node : running) nodes.add(node.get());
        } catch (Exception e) {
            throw new IOException(e);
        }
        double mibPerSecond = nodes.stream()
                .mapToDouble(node -> node.figures().getOrDefault(Limit.MIB_PER_SECOND, Double.NaN))
                .sum();
        return new Limit(measurement.key, what, Map.of(Limit.MIB_PER_SECOND, mibPerSecond));
    }

    private Limit runNode(Measurement measurement, Path own) throws IOException {
        try (Disk.FileSystemSync together = disk.fileSystemSync(own).orElseThrow()) {
            return run(measurement, own, files -> together.sync());
        }
    }

    private static int rounds(int files) {
        return files == 1000 ? 10 : files == 64 ? 40 : 200;
    }

    private record Measurement(String key, String what, int files, int bytes, int rounds, boolean over) {}

    private interface Sync {
        void sync(List<DiskFile> files) throws IOException;
    }

    private Limit run(Measurement measurement, Sync sync) throws IOException {
        return run(measurement, directory, sync);
    }

    private Limit run(Measurement measurement, Path in, Sync sync) throws IOException {
        List<DiskFile> files = new ArrayList<>();
        try {
            for (int i = 0; i < measurement.files; i++) files.add(disk.open(in.resolve("file-" + i), true));
            if (measurement.over) {
                for (int round = 0; round < measurement.rounds; round++) write(measurement, files, round);
                sync.sync(files);
            }
            return measure(measurement, files, sync);
        } finally {
            for (DiskFile file : files) {
                file.close();
                disk.delete(file.path());
            }
        }
    }

    private static void write(Measurement measurement, List<DiskFile> files, int round) throws IOException {
        ByteBuffer content = ByteBuffer.allocateDirect(measurement.bytes);
        for (DiskFile file : files) file.write(content.duplicate(), (long) round * measurement.bytes);
    }

    private static Limit measure(Measurement measurement, List<DiskFile> files, Sync sync) throws IOException {
        int rounds = measurement.rounds;
        double[] tookMs = new double[rounds];
        long beginNs = System.nanoTime();
        for (int round = 0; round < rounds; round++) {
            write(measurement, files, round);
            long writtenNs = System.nanoTime();
            sync.sync(files);
            tookMs[round] = (System.nanoTime() - writtenNs) / 1e6;
        }
        double seconds = (System.nanoTime() - beginNs) / 1e9;
        Arrays.sort(tookMs);
        double mib = (double) rounds * files.size() * measurement.bytes / (1 << 20);
        return new Limit(
                measurement.key,
                measurement.what,
                Map.of(
                        Limit.P50_MS, tookMs[rounds / 2],
                        Limit.P99_MS, tookMs[Math.min(rounds - 1, rounds * 99 / 100)],
                        Limit.MIB_PER_SECOND, mib / seconds));
    }

    private static void syncEach(List<DiskFile> files, int threads) throws IOException {
        if (threads == 1) {
            for (DiskFile file : files) file.sync();
            return;
        }
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int first = 0; first < threads; first++) parts.add(pool.submit(part(files, first, threads)));
            for (Future<?> part : parts) part.get();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private static Callable<Object> part(List<DiskFile> files, int first, int step) {
        return () -> {
            for (int i = first; i < files.size(); i += step) files.get(i).sync();
            return files;
        };
    }

    @Override
    public void close() {
        Directories.delete(directory);
    }
}
