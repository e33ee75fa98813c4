package io.chronik.search.index;

import io.chronik.admin.scan.ReadMemory;
import io.chronik.admin.scan.TopicSource;
import io.chronik.api.history.LogFacts;
import io.chronik.host.lane.Interruptible;
import io.chronik.search.embedding.EmbeddingClient;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.protocol.DiskRoom;
import io.chronik.search.protocol.IndexSpec;
import io.chronik.search.protocol.IndexingSettings;
import io.chronik.search.protocol.LogSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The indexes of one node, each in a directory that is named after its topic's id, and each with a virtual thread.
/// Thread-safe.
public final class Indexes implements IndexView.Source, AutoCloseable {
    private static final Pattern TOPIC_ID = Pattern.compile("[\\w-]{22}");
    private static final long MIN_BUFFER_BYTES = 256 << 10;
    private static final long MAX_BUFFER_BYTES = 32 << 20;
    private static final long HEAP_SHARE = 4;

    private record Running(TopicIndex index, String model) {}

    private final Path root;
    private final long heapBytes;
    private final ReadMemory readMemory;
    private final Throttle throttle = new Throttle();
    private final IndexRoom room = new IndexRoom();
    private final Map<String, Running> byTopic = new ConcurrentHashMap<>();
    /// The last thread that was started for each directory. The next one waits for it.
    private final Map<Path, Thread> users = new HashMap<>();

    private final Set<Path> deleting = new HashSet<>();
    private volatile @Nullable IndexAssignment assignment;
    private boolean isClosed;

    public Indexes(Path root, long heapBytes) {
        this.root = root;
        this.heapBytes = heapBytes;
        readMemory = new ReadMemory(heapBytes);
    }

    /// Replaces the room that the indexes may use. Until the first call, it is unlimited. Returns the room that a merge
    /// has lacked since the last call, or 0.
    public long grant(DiskRoom granted) {
        return room.grant(granted);
    }

    /// Keeps these indexes, and deletes all others. Does not wait for either.
    ///
    /// @param source reads as the node, and should fail rather than retry. The caller closes it.
    /// @return the status of each index of `specs`
    public synchronized List<IndexStatus> assign(
            TopicSource source, LogSource logs, IndexingSettings settings, List<IndexSpec> specs) {
        if (isClosed) return List.of();
        IndexAssignment next = share(source, logs, settings, specs);
        Map<String, IndexSpec> wanted = specs.stream().collect(Collectors.toMap(IndexSpec::topic, spec -> spec));
        for (Running running : List.copyOf(byTopic.values())) {
            IndexSpec spec = running.index().spec();
            if (spec.equals(wanted.get(spec.topic())) && running.model().equals(next.model(spec))) continue;
            byTopic.remove(spec.topic());
            running.index().stop();
        }
        IndexAssignment previous = assignment;
        assignment = next;
        if (previous != null) {
            if (previous.settings().maxBytesPerSecond() != settings.maxBytesPerSecond()) throttle.reset();
            if (!previous.embeddings().equals(next.embeddings()))
                previous.embeddings().ifPresent(EmbeddingClient::close);
        }
        List<IndexStatus> statuses = new ArrayList<>();
        for (IndexSpec spec : specs) {
            Running running = byTopic.computeIfAbsent(spec.topic(), _ -> start(spec, next.model(spec)));
            statuses.add(running.index().status(settings.nodeId()));
        }
        deleteOthers();
        return List.copyOf(statuses);
    }

    @Override
    public IndexView open(String topic) {
        Running running = byTopic.get(topic);
        if (running == null) throw SearchRefused.unavailable(topic, "The node does not keep it.");
        return running.index().view(current());
    }

    @Override
    public List<LogFacts> facts(Uuid topicId, List<Integer> partitions) {
        return current().logs().facts(topicId, partitions);
    }

    /// Commits the indexes, and waits for their threads.
    @Override
    public synchronized void close() {
        isClosed = true;
        byTopic.values().forEach(running -> running.index().stop());
        byTopic.clear();
        if (assignment != null) current().embeddings().ifPresent(EmbeddingClient::close);
        users.values().forEach(Indexes::join);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private IndexAssignment current() {
        return Objects.requireNonNull(assignment);
    }

    private IndexAssignment share(
            TopicSource source, LogSource logs, IndexingSettings settings, List<IndexSpec> specs) {
        Optional<EmbeddingClient> client = Optional.empty();
        if (settings.embeddings().isPresent()
                && specs.stream().anyMatch(spec -> spec.vectors().isPresent())) {
            var endpoint = settings.embeddings().get();
            client = Optional.ofNullable(assignment)
                    .flatMap(IndexAssignment::embeddings)
                    .filter(known -> known.endpoint().equals(endpoint))
                    .or(() -> Optional.of(new EmbeddingClient(endpoint)));
        }
        long shareBytes = heapBytes / HEAP_SHARE;
        // The buffers are written even when the indexes pause.
        long bufferBytes = Math.min(shareBytes, room.granted().segmentBytes());
        long withVectors =
                specs.stream().filter(spec -> spec.vectors().isPresent()).count();
        return new IndexAssignment(
                source,
                logs,
                settings,
                client,
                Math.clamp(bufferBytes / Math.max(1, specs.size()), MIN_BUFFER_BYTES, MAX_BUFFER_BYTES),
                shareBytes / Math.max(1, withVectors),
                readMemory);
    }

    private Running start(IndexSpec spec, String model) {
        var index = new TopicIndex(spec, root.resolve(spec.topicId().toString()), Indexes::nowMs);
        deleting.remove(index.path());
        runAfterOthers(index.path(), new IndexWorker(index, model, this::current, throttle, room, Indexes::nowMs));
        return new Running(index, model);
    }

    private void deleteOthers() {
        users.values().removeIf(thread -> !thread.isAlive());
        deleting.retainAll(users.keySet());
        Set<Path> kept =
                byTopic.values().stream().map(running -> running.index().path()).collect(Collectors.toSet());
        for (Path path : ClosedIndexFiles.list(root)) {
            if (!kept.contains(path)
                    && !deleting.contains(path)
                    && TOPIC_ID.matcher(path.getFileName().toString()).matches()) {
                deleting.add(path);
                runAfterOthers(path, () -> ClosedIndexFiles.delete(path));
            }
        }
    }

    private void runAfterOthers(Path path, Runnable task) {
        Thread earlier = users.get(path);
        users.put(path, Thread.ofVirtual().name("index-" + path.getFileName()).start(() -> {
            if (earlier != null) join(earlier);
            task.run();
        }));
    }

    private static void join(Thread thread) {
        Interruptible.await(thread::join);
    }
}
