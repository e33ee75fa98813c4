package io.chronik.tiers.collect;

import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.MemoryStore;
import io.chronik.tiers.format.Location;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// One version of a partition's copy. Each change writes its objects as a leader would, and commits nothing.
record TestCopy(Uuid topicId, RemoteLog log, Manifest manifest) {
    static final int SEGMENT_OFFSETS = 10;

    static TestCopy empty(Uuid topicId) {
        return new TestCopy(topicId, RemoteLog.NONE, Manifest.EMPTY);
    }

    TestCopy append(MemoryStore store, int segments, long generation, Random random) {
        Location location = new Location(store.url(), ObjectKey.directory(topicId, 0));
        Manifest longer = manifest.from(log.startOffset());
        long offset = log.endOffset();
        for (int i = 0; i < segments; i++, offset += SEGMENT_OFFSETS) {
            RemoteSegment segment = new RemoteSegment(
                    location,
                    offset,
                    0,
                    generation,
                    random.nextLong(),
                    offset + SEGMENT_OFFSETS,
                    1,
                    1,
                    0,
                    0,
                    RemoteSegment.NONE,
                    RemoteSegment.NONE);
            store.objects().put(segment.key(), new byte[2]);
            longer = longer.append(segment, LeaderEpochHistory.EMPTY);
            if (!longer.canFillPage(1_024)) continue;
            String key = key(longer.tail().getFirst().baseOffset(), generation, random, ObjectKey.Kind.PAGE);
            longer = longer.fillPage(new ObjectAddress(store.url(), key), 1_024);
            store.objects().put(key, ManifestCodec.encode(longer.pages().getLast()));
        }
        String key = key(offset, generation, random, ObjectKey.Kind.MANIFEST);
        store.objects().put(key, ManifestCodec.encode(longer, store.url()));
        return new TestCopy(topicId, log(log.startOffset(), offset, new ObjectAddress("", key)), longer);
    }

    TestCopy from(long startOffset) {
        return new TestCopy(
                topicId, log(startOffset, log.endOffset(), log.manifest().orElseThrow()), manifest);
    }

    /// As a cluster has it that was restored from `url`.
    TestCopy restoredFrom(String url) {
        ObjectAddress address =
                new ObjectAddress(url, log.manifest().orElseThrow().key());
        return new TestCopy(topicId, log(log.startOffset(), log.endOffset(), address), manifest);
    }

    TestCopy commit(TestCluster cluster) {
        cluster.apply(new TierCommand.SetRemoteLog(topicId, 0, log));
        return this;
    }

    /// The objects that a reader of this version can ask for.
    List<String> keys() {
        return Stream.of(
                        log.manifest().stream().map(ObjectAddress::key),
                        manifest.pages().stream().map(page -> page.address().key()),
                        manifest.segmentsFrom(log.startOffset()).stream().map(RemoteSegment::key))
                .flatMap(keys -> keys)
                .toList();
    }

    static List<String> keysIn(MemoryStore store) {
        return store.objects().keySet().stream()
                .filter(key -> key.startsWith(ObjectKey.PREFIX))
                .toList();
    }

    private String key(long offset, long generation, Random random, ObjectKey.Kind kind) {
        return new ObjectKey(ObjectKey.directory(topicId, 0), offset, 0, generation, random.nextLong(), kind)
                .toString();
    }

    private RemoteLog log(long startOffset, long endOffset, ObjectAddress address) {
        return new RemoteLog(
                log.version() + 1,
                RemoteLog.Mode.TIERED,
                startOffset,
                endOffset,
                0,
                1,
                0,
                Optional.of(address),
                List.of(),
                false,
                false,
                0);
    }
}
