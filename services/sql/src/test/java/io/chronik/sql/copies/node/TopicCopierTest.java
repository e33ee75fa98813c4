package io.chronik.sql.copies.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.SpaceUse;
import io.chronik.log.space.Writer;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.sql.copies.disk.TopicFiles;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.query.CopiesRequest;
import io.chronik.sql.process.TemporaryRoom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Three nodes copy one partition, whose history is random, to their disks and to one bucket.
@Tag("slow")
class TopicCopierTest {
    private static final ScannedTopic TOPIC = new ScannedTopic("orders", new Uuid(7, 7), 1, false, true);
    private static final List<PartitionRange> ALL = List.of(new PartitionRange(0, 0, Long.MAX_VALUE));
    private static final String PREFIX = "parquet/orders/kafka_partition=0/";
    private static final long SETTLE_MS = 100;

    @TempDir
    Path directory;

    private final MemoryStore store = new MemoryStore();
    private final TopicCopier[] nodes = new TopicCopier[3];
    private final CopyContext[] contexts = new CopyContext[3];
    private final CopyContext.Counters counters = new CopyContext.Counters();
    private Random random = new Random(0);
    private ModelLog log = new ModelLog(random);
    private long freeBytes = 900 << 20;
    private final DiskSpace space = new DiskSpace(() -> new DiskSpace.Usage(freeBytes, 1 << 30));
    private long nowMs;
    private long limitBytes = Long.MAX_VALUE;

    static LongStream seeds() {
        return LongStream.range(0, 25L * Integer.getInteger("test.scale", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void copiesHaveExactlyTheRecordsOfTheLogWhateverHappensToIt(long seed) throws IOException {
        runRandomHistory(seed);

        for (int node = 0; node < nodes.length; node++)
            assertThat(linesOnDisk(node)).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theBucketHasAllRecordsWhateverTheCachesEvict(long seed) throws IOException {
        limitBytes = seed % 5 * 70;

        runRandomHistory(seed);

        for (int node = 0; node < nodes.length; node++) {
            assertThat(linesOnDisk(node)).isSubsetOf(log.read(0, Long.MAX_VALUE));
            assertThat(status(node).lagOffsets()).isZero();
            assertThat(status(node).uploadLagOffsets()).isZero();
        }
    }

    private void runRandomHistory(long seed) throws IOException {
        // All small seeds begin with the same bit, which decides whether the log is compacted.
        random = new Random(new SplittableRandom(seed).nextLong());
        log = new ModelLog(random);
        startAll();
        log.duringWrite = () -> {
            if (random.nextInt(8) == 0) changeLog();
        };
        for (int step = 0; step < 80; step++) {
            int node = random.nextInt(nodes.length);
            nowMs += random.nextInt(400);
            switch (random.nextInt(20)) {
                case 0 -> start(node);
                case 1 -> damage(node);
                case 2 -> store.failAfterEffect(StoreFailure.Kind.TIMEOUT, _ -> random.nextInt(4) == 0);
                case 3 -> store.heal();
                case 4, 5, 6, 7, 8, 9, 10, 11 -> changeLog();
                default -> round(node);
            }
            assertReadableFilesAreExact(node);
            assertThat(bytesOnDisk(node)).isLessThanOrEqualTo(limitBytes);
            assertThat(offsetsInBucket()).isSorted().doesNotHaveDuplicates();
        }

        log.duringWrite = () -> {};
        store.heal();
        catchUp();
        assertThat(linesInBucket()).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void aFollowerSkipsTheBacklogThatDoesNotFitAlsoAfterARestart() throws IOException {
        limitBytes = 1_000;
        append(200);
        start(1);
        while (round(1)) nowMs++;

        // The cache is filled twice, and merged each time. The backlog would fill it 15 times.
        assertThat(counters.writtenBytes().sum()).isLessThan(5 * limitBytes);
        assertThat(bytesOnDisk(1)).isBetween(limitBytes / 2, limitBytes);
        assertThat(log.read(0, Long.MAX_VALUE)).endsWith(linesOnDisk(1).toArray(String[]::new));
        assertThat(status(1).evictedOffsets())
                .isEqualTo(nodes[1].find(ALL).getFirst().file().start());

        start(1);
        assertThat(round(1)).isFalse();
        assertThat(status(1).caughtUp()).isTrue();
    }

    @Test
    void aLowerLimitEvictsAtTheStartAndAHigherOneCopiesAgain() throws IOException {
        append(40);
        startAll();
        catchUp();

        limitBytes = 1_000;
        startAll();
        assertThat(bytesOnDisk(0)).isLessThanOrEqualTo(limitBytes);
        catchUp();
        assertThat(linesInBucket()).isEqualTo(log.read(0, Long.MAX_VALUE));

        limitBytes = 10_000;
        Files.writeString(topicDirectory(1).resolve("cache-starts"), "10000\n0 damaged");
        startAll();
        catchUp();
        assertThat(linesOnDisk(0)).isEqualTo(linesOnDisk(1)).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void topicsShareTheCacheAndOneTakesTheRoomThatAnotherLeaves() throws IOException {
        // Given
        limitBytes = 4_000;
        append(40);
        startAll();
        catchUp();
        ScannedTopic refunds = new ScannedTopic("refunds", new Uuid(8, 8), 1, false, true);
        TopicCopier other = new TopicCopier(contexts[1], directory.resolve("node-1"), refunds);

        // When
        while (other.round(refunds, () -> true)) nowMs++;
        catchUp();

        // Then
        assertThat(status(1).evictedOffsets()).isPositive();
        assertThat(bytesOnDisk(1) + other.status(Map.of(), 1).bytes()).isLessThanOrEqualTo(limitBytes);
        contexts[1].cache().retain(Set.of(TOPIC.id()));
        catchUp();
        assertThat(linesOnDisk(1)).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void objectsWithoutLocalFilesAreMergedAndGetNewColumns() throws IOException {
        limitBytes = 0;
        startAll();
        for (int i = 0; i < 100; i++) {
            if (i == 99) log.layout = 0xabcdef;
            append(1);
            while (round(0)) nowMs++;
        }
        catchUp();

        assertThat(topicDirectory(0).resolve("0")).doesNotExist();
        assertThat(store.objects().keySet()).hasSizeLessThan(12).allMatch(key -> key.contains("-abcdef-"));
        assertThat(linesInBucket()).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void objectsWithoutLocalFilesFollowCompaction() throws IOException {
        limitBytes = 0;
        log = new ModelLog(random, true);
        append(40);
        startAll();
        catchUp();

        log.compact();
        catchUp();

        assertThat(linesInBucket()).hasSize(6).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void smallFilesAreMergedOnDiskAndInTheBucket() throws IOException {
        startAll();
        for (int i = 0; i < 100; i++) {
            log.append();
            log.roll();
            while (round(0)) nowMs++;
        }

        assertThat(nodes[0].find(ALL)).hasSizeLessThan(12);
        assertThat(store.objects()).hasSameSizeAs(nodes[0].find(ALL));
        assertThat(linesInBucket()).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void aNewLeaderKeepsTheObjectsOfTheOldOneAndDeletesALateUpload() throws IOException {
        // Given
        log = new ModelLog(new Random(1) {
            private static final long serialVersionUID = 1;

            @Override
            public int nextInt(int bound) {
                return bound - 1;
            }
        });
        startAll();
        for (int i = 0; i < 3; i++) {
            log.append();
            log.roll();
            while (round(0)) nowMs++;
        }
        Set<String> before = Set.copyOf(store.objects().keySet());

        // When
        log.append();
        log.elect();
        catchUp();
        String first = store.objects().firstKey();
        store.objects().put(first.replace("-v2-11-", "-v2-12-"), store.objects().get(first));
        store.objects().put(PREFIX + "notes.txt", new byte[0]);
        assertThat(offsetsInBucket()).containsSubsequence(0L, 0L);
        catchUp();

        // Then
        assertThat(store.objects().keySet()).containsAll(before).contains(PREFIX + "notes.txt");
        assertThat(linesInBucket()).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void theCopiesOfAPartitionThatTheTopicNoLongerHasAreDeleted() throws IOException {
        // Given
        startAll();
        append(3);
        catchUp();
        String copy = store.objects().firstKey().replace("partition=0", "partition=1");
        String notes = "parquet/orders/kafka_partition=1/notes.txt";
        store.objects().put(copy, new byte[0]);
        store.objects().put(notes, new byte[0]);

        // When
        startAll();
        catchUp();

        // Then
        assertThat(store.objects().keySet()).doesNotContain(copy).contains(notes);
    }

    @Test
    void aStoreThatFailsIsReportedAndDoesNotStopTheLocalCopies() throws IOException {
        startAll();
        log.append();
        store.fail(StoreFailure.Kind.ACCESS_DENIED);
        for (; nowMs < 10_000; nowMs += 1_000) round(0);

        assertThat(nodes[0].problems(5_000))
                .singleElement()
                .asString()
                .startsWith("Cannot upload the Parquet copies of orders-0: ");
        assertThat(status(0).lagOffsets()).isZero();
        assertThat(status(0).uploadLagOffsets()).isPositive();
        assertThat(status(0).caughtUp()).isFalse();

        store.heal();
        catchUp();
        assertThat(nodes[0].problems(0)).isEmpty();
    }

    @Test
    void withoutRoomForTheCacheTheBucketGetsAllRecordsAndTheCacheFillsLater() throws IOException {
        freeBytes = space.limits().floorBytes(Writer.CACHE);
        append(20);
        startAll();
        catchUp();

        assertThat(linesInBucket()).isEqualTo(log.read(0, Long.MAX_VALUE));
        assertThat(bytesOnDisk(0)).isZero();

        start(1);
        freeBytes = 900 << 20;
        catchUp();
        for (int node = 0; node < nodes.length; node++)
            assertThat(linesOnDisk(node)).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void withoutRoomForATemporaryFileUploadsWaitAndSayWhatTheyNeed() throws IOException {
        freeBytes = space.limits().floorBytes(Writer.BACKGROUND);
        append(20);
        startAll();
        for (; nowMs < 10_000; nowMs += 1_000) round(0);

        assertThat(store.objects()).isEmpty();
        assertThat(nodes[0].problems(0)).singleElement().asString().contains("waits for 3 MiB more free disk space");

        freeBytes += 3 << 20;
        catchUp();
        assertThat(linesInBucket()).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    @Test
    void aShortDiskTakesAllFilesThatNoQueryReadsAndTheyAreNotWrittenAgain() throws IOException {
        // Given
        append(20);
        startAll();
        catchUp();
        Path read = filesOnDisk(0, ".parquet").getFirst();
        Files.createLink(directory.resolve("link"), read);
        Path leftover =
                TopicFiles.directory(directory.resolve("node-0"), Uuid.ONE_UUID).resolve("0/a.parquet");
        Files.createDirectories(leftover.getParent());
        Files.writeString(leftover, "of an earlier run");
        var user = new CopySpace(directory.resolve("node-0"), contexts[0].cache());
        space.relief().register(SpaceUse.CACHES, user);

        // When
        freeBytes = space.limits().lowBytes() - (1 << 20);
        for (int second = 0; second < 3; second++) space.relief().check(second * 1_000L);
        freeBytes = space.limits().lowBytes() + 1;
        catchUp();

        // Then
        assertThat(filesOnDisk(0, ".parquet")).containsExactly(read);
        assertThat(leftover).doesNotExist();
        assertThat(user.yieldableBytes(space.limits())).isZero();
        assertThat(linesInBucket()).isEqualTo(log.read(0, Long.MAX_VALUE));
    }

    private void append(int batches) {
        for (int i = 0; i < batches; i++) log.append();
        log.roll();
    }

    private void changeLog() {
        switch (random.nextInt(15)) {
            case 0 -> log.truncate();
            case 1 -> log.elect();
            case 2 -> log.deleteRecords();
            case 3, 4 -> log.compact();
            case 5, 6 -> log.roll();
            case 7, 8 -> log.beginOrCommit();
            case 9 -> log.layout++;
            case 10 -> log.skip();
            default -> log.append();
        }
    }

    private void damage(int node) throws IOException {
        List<Path> files = filesOnDisk(node, "");
        if (files.isEmpty()) return;
        Path file = files.get(random.nextInt(files.size()));
        byte[] bytes = Files.readAllBytes(file);
        if (bytes.length == 0 || random.nextBoolean()) {
            Files.delete(file);
            return;
        }
        bytes[random.nextInt(bytes.length)] ^= 1;
        Files.write(file, bytes);
        Files.setLastModifiedTime(file, FileTime.fromMillis(++nowMs));
    }

    private void assertReadableFilesAreExact(int node) throws IOException {
        LeaderLog state = log.state();
        for (CopiesRequest.Entry entry : nodes[node].find(ALL)) {
            CopyFile file = entry.file();
            assertThat(Files.readAllLines(TopicFiles.path(topicDirectory(node), 0, file)))
                    .filteredOn(line -> offsetOf(line) >= state.startOffset() && offsetOf(line) < state.stableOffset())
                    .isEqualTo(log.read(file.start(), file.end()));
        }
    }

    private void catchUp() throws IOException {
        for (int quiet = 0, rounds = 0; quiet < 2; rounds++) {
            assertThat(rounds).as("rounds until all nodes have caught up").isLessThan(1_000);
            nowMs += TimeUnit.HOURS.toMillis(1);
            quiet++;
            for (int node = 0; node < nodes.length; node++) {
                if (round(node) || !status(node).caughtUp()) quiet = 0;
            }
        }
    }

    private CopyStatus status(int node) {
        return nodes[node].status(Map.of(0, log.state()), 1);
    }

    private boolean round(int node) throws IOException {
        boolean hasChanged = nodes[node].round(TOPIC, () -> true);
        if (!hasChanged) contexts[node].cache().onIdle();
        return hasChanged;
    }

    private void startAll() throws IOException {
        for (int node = 0; node < nodes.length; node++) start(node);
    }

    private void start(int node) throws IOException {
        TopicLeadership leadership = new TopicLeadership() {
            @Override
            public Map<Integer, LeaderLog> logs(Uuid topicId, Collection<Integer> partitions) {
                return Map.of(0, log.state());
            }

            @Override
            public boolean isLocal(Uuid topicId, LeaderLog state) {
                return log.leader == node && state.leaderEpoch() == log.state().leaderEpoch();
            }
        };
        contexts[node] = new CopyContext(
                leadership,
                log,
                (_, _) -> Set.of(),
                Optional.of(() -> Optional.of(store)),
                () -> nowMs,
                SETTLE_MS,
                25,
                new CopyCache(limitBytes, space),
                new TemporaryRoom(space),
                counters);
        nodes[node] = new TopicCopier(contexts[node], directory.resolve("node-" + node), TOPIC);
    }

    private Path topicDirectory(int node) {
        return TopicFiles.directory(directory.resolve("node-" + node), TOPIC.id());
    }

    private List<Path> filesOnDisk(int node, String suffix) throws IOException {
        Path partition = topicDirectory(node).resolve("0");
        return Files.exists(partition)
                ? TopicFiles.list(partition).stream()
                        .filter(file -> file.toString().endsWith(suffix))
                        .toList()
                : List.of();
    }

    private long bytesOnDisk(int node) throws IOException {
        return filesOnDisk(node, ".parquet").stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    private List<String> linesOnDisk(int node) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : filesOnDisk(node, ".parquet")) lines.addAll(Files.readAllLines(file));
        return lines;
    }

    private List<String> linesInBucket() {
        return store.objects().values().stream()
                .flatMap(bytes -> new String(bytes, UTF_8).lines())
                .toList();
    }

    private List<Long> offsetsInBucket() {
        return linesInBucket().stream().map(TopicCopierTest::offsetOf).toList();
    }

    private static long offsetOf(String line) {
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }
}
