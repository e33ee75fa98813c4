package io.chronik.tiers.backup.cut;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.records.CommitPause;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.SampleImages;
import io.chronik.tiers.copy.CutMark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One node leads everything. Before each cut, every log grows by 10 offsets.
class CutsTest implements CutNodes {
    private static final long INTERVAL_MS = 100_000;
    private static final String OFFSETS = Topic.GROUP_METADATA_TOPIC_NAME;
    private static final String STATE = Topic.TRANSACTION_STATE_TOPIC_NAME;
    private static final List<String> TOPICS =
            List.of("debits", "credits", OFFSETS, "input", "clicks", STATE, InternalTopics.SCHEMAS);

    private final Set<String> transactional = new HashSet<>(Set.of("debits", "credits"));
    private final Set<String> leaderless = new HashSet<>();
    private final Set<String> replaced = new HashSet<>();
    private final Map<String, Long> copiedTo = new HashMap<>();
    private final List<CutMark> marks = new ArrayList<>();
    private final List<String> markOrder = new ArrayList<>();
    private ClusterImage image = SampleImages.empty();
    private long nowMs = 1_000_000;
    private final Cuts cuts = new Cuts(() -> image, () -> nowMs, INTERVAL_MS);
    private @Nullable BackupPoint point;
    private long highWatermark;
    private long commitsDuringPause;
    private long committingMs = -1;

    @BeforeEach
    void takeTheFirstCut() {
        for (String topic : TOPICS)
            image = SampleImages.withTopic(image, topic, keyOf(topic).topicId(), 1);
        cut();
    }

    @Test
    void aPointEndsAtTheMarksAlthoughTheCopiesHaveGoneOn() {
        assertThat(cut()).containsOnly(20L);
        assertThat(requireNonNull(point).recoveryPointMs()).isEqualTo(nowMs);
        assertThat(markOrder).startsWith(OFFSETS).endsWith(InternalTopics.SCHEMAS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lapsed pause",
                "stalled commit",
                "replaced coordinator",
                "no coordinator",
                "replaced leader",
                "no leader",
                "slow copy"
            })
    void transactionsAndOffsetsStayAtTheLastWholeCutWhileTheOtherTopicsGoOn(String fault) {
        transactional.add(OFFSETS);
        switch (fault) {
            case "lapsed pause" -> commitsDuringPause = 1;
            case "stalled commit" -> committingMs = 5_000;
            case "replaced coordinator" -> replaced.add(STATE);
            case "no coordinator" -> leaderless.add(STATE);
            case "replaced leader" -> replaced.add("credits");
            case "no leader" -> leaderless.add("credits");
            default -> copiedTo.put("credits", 10L);
        }

        for (long end = 20; end < 100; end += 10) assertThat(cut()).startsWith(10L, 10L, 10L, end, end);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOfflinePartitionWithTransactionsHoldsOtherGroupsBackOnlyForTheGracePeriod(boolean hasStalledCommit) {
        leaderless.add("credits");
        if (hasStalledCommit) committingMs = 5_000;

        assertThat(cut()).startsWith(10L, 10L, 10L, 20L);
        nowMs += INTERVAL_MS;
        assertThat(cut()).startsWith(10L, 10L, 30L, 30L);
        assertThat(cut()).startsWith(10L, 10L, 40L, 40L);
        assertThat(requireNonNull(point).recoveryPointMs()).isLessThan(nowMs - INTERVAL_MS);
    }

    @Test
    void aCopyThatIsAlwaysBehindStillCompletesTheOlderCuts() {
        copiedTo.put("credits", 10L);
        cut();
        cut();

        copiedTo.put("credits", 25L);

        assertThat(cut()).startsWith(20L, 20L, 20L, 40L, 40L);
        assertThat(cuts.logs()).anyMatch(log -> log.endOffset() == 30);
    }

    @Test
    void aStalledInputHoldsTransactionsBackOnlyForTheGracePeriod() {
        leaderless.add("input");
        copiedTo.put("input", 15L);

        assertThat(cut()).startsWith(10L, 10L, 10L, 10L, 20L);
        assertThat(cuts.obstacle().orElseThrow()).contains("waits for input-0:");
        nowMs += INTERVAL_MS;
        assertThat(cut()).startsWith(30L, 30L, 30L, 15L, 30L);
    }

    @Test
    void aMissedCutIsRepeatedSoon() {
        leaderless.add("input");

        cut();

        assertThat(cuts.pauseMs()).isLessThan(1_000);
    }

    /// Returns the point's end offsets, in the order of [#TOPICS].
    private List<Long> cut() {
        nowMs += INTERVAL_MS / 2;
        highWatermark += 10;
        cuts.advance(this, List.of(1));
        for (String topic : TOPICS)
            image = keyOf(topic).withLog(image, log(copiedTo.getOrDefault(topic, highWatermark + 5)));
        BackupPoint next = cuts.apply(new BackupPoint("a", 1, nowMs, image, Map.of(), BackupPoint.Secrets.NONE), point);
        cuts.onApplied(next);
        cuts.onWritten(next);
        point = next;
        return TOPICS.stream()
                .map(topic -> keyOf(topic).logIn(next.image()).endOffset())
                .toList();
    }

    @Override
    public Map<Integer, CutNodes.Response> send(Collection<Integer> nodeIds, CutNodes.Request request) {
        return Map.of(
                1,
                switch (request) {
                    case PauseCommits() -> coordinator(0);
                    case ResumeCommits() -> coordinator(commitsDuringPause);
                    case MarkTopics(long cutId, List<Uuid> ids) ->
                        new CutNodes.Response(
                                List.of(),
                                ids.stream()
                                        .filter(id -> !leaderless.contains(nameOf(id)))
                                        .map(id -> mark(cutId, id))
                                        .toList());
                    case GetMarks _ ->
                        new CutNodes.Response(
                                List.of(),
                                marks.stream()
                                        .map(mark -> mark.log().orElseThrow().endOffset()
                                                        <= copiedTo.getOrDefault(nameOf(mark.topicId()), Long.MAX_VALUE)
                                                ? mark
                                                : markOf(mark.cutId(), mark.topicId(), Optional.empty()))
                                        .toList());
                });
    }

    private CutNodes.Response coordinator(long commitCount) {
        var shard = new CommitPause.Shard(0, epochOf(STATE), commitCount, committingMs, List.of(), List.of());
        return new CutNodes.Response(leaderless.contains(STATE) ? List.of() : List.of(shard), List.of());
    }

    private CutMark mark(long cutId, Uuid id) {
        markOrder.add(nameOf(id));
        marks.add(markOf(cutId, id, Optional.of(log(highWatermark))));
        return markOf(cutId, id, Optional.empty());
    }

    private CutMark markOf(long cutId, Uuid id, Optional<RemoteLog> log) {
        return new CutMark(cutId, id, 0, epochOf(nameOf(id)), transactional.contains(nameOf(id)), 0, -1, log);
    }

    private int epochOf(String topic) {
        return replaced.contains(topic) ? -1 : 0;
    }

    private String nameOf(Uuid id) {
        return image.topic(id).orElseThrow().name();
    }

    private static PartitionKey keyOf(String topic) {
        return new PartitionKey(new Uuid(7, TOPICS.indexOf(topic)), 0);
    }

    private static RemoteLog log(long endOffset) {
        return new RemoteLog(
                endOffset,
                RemoteLog.Mode.BACKUP,
                0,
                endOffset,
                0,
                1,
                1,
                Optional.of(new ObjectAddress("", "m" + endOffset)),
                List.of(),
                false,
                false,
                1);
    }
}
