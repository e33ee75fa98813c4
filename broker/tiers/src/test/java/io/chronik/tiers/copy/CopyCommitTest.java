package io.chronik.tiers.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.RemoteLog.Mode;
import io.chronik.tiers.copy.CopyCommit.Change;
import io.chronik.tiers.copy.CopyCommit.Outcome;
import io.chronik.tiers.format.ObjectKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class CopyCommitTest {
    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final RemoteLog CURRENT = log(3, Mode.TIERED, 10, 20, 1);

    private final ClusterImage image = ClusterImage.EMPTY
            .apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS))
            .apply(CopyingNode.claim(5))
            .apply(new Command.CreateTopic(
                    "orders",
                    TOPIC,
                    List.of(new PartitionImage(List.of(1, 2), List.of(1, 2), 1, 4, 4)),
                    new TreeMap<>(Map.of(TieringConfig.ENABLE, "true"))))
            .apply(new TierCommand.SetRemoteLog(TOPIC, 0, CURRENT));

    private static RemoteLog log(long version, Mode mode, long startOffset, long endOffset, long generation) {
        var key = new ObjectKey(ObjectKey.directory(TOPIC, 0), endOffset, 4, generation, 9, ObjectKey.Kind.MANIFEST);
        var manifest = Optional.of(new ObjectAddress("", key.toString()));
        return new RemoteLog(version, mode, startOffset, endOffset, 4, 1, 1, manifest, List.of(), false, false, 1);
    }

    private static Change byLeader(RemoteLog log) {
        return new Change(TOPIC, 0, 1, 4, log);
    }

    static Stream<Arguments> changes() {
        RemoteLog next = log(4, Mode.TIERED, 10, 30, 5);
        return Stream.of(
                Arguments.of("an upload", byLeader(next), Outcome.COMMITTED),
                Arguments.of("the previous generation", byLeader(log(4, Mode.TIERED, 10, 30, 4)), Outcome.COMMITTED),
                Arguments.of("the same old manifest", byLeader(log(4, Mode.TIERED, 15, 20, 1)), Outcome.COMMITTED),
                Arguments.of("an older generation", byLeader(log(4, Mode.TIERED, 10, 30, 3)), Outcome.OLD_GENERATION),
                Arguments.of("a future generation", byLeader(log(4, Mode.TIERED, 10, 30, 6)), Outcome.INVALID),
                Arguments.of("another node", new Change(TOPIC, 0, 2, 4, next), Outcome.NOT_LEADER),
                Arguments.of("an earlier leader epoch", new Change(TOPIC, 0, 1, 3, next), Outcome.NOT_LEADER),
                Arguments.of("an unknown partition", new Change(TOPIC, 1, 1, 4, next), Outcome.NOT_LEADER),
                Arguments.of("a deleted topic", new Change(new Uuid(9, 9), 0, 1, 4, next), Outcome.NOT_LEADER),
                Arguments.of("an old version", byLeader(log(3, Mode.TIERED, 10, 30, 5)), Outcome.CONFLICT),
                Arguments.of("a mode against the config", byLeader(log(4, Mode.BACKUP, 15, 20, 1)), Outcome.CONFLICT),
                Arguments.of("a lower start", byLeader(log(4, Mode.TIERED, 9, 30, 5)), Outcome.INVALID),
                Arguments.of("a lower end", byLeader(log(4, Mode.TIERED, 10, 19, 5)), Outcome.INVALID),
                Arguments.of(
                        "an empty copy with a manifest", byLeader(log(4, Mode.TIERED, 20, 20, 5)), Outcome.INVALID));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void eachChangeIsJudgedByItself(String name, Change change, Outcome expected) {
        var decision = new CopyCommit(List.of(change)).decide(image);

        assertThat(decision.reply().results().getFirst().outcome()).as(name).isEqualTo(expected);
        assertThat(decision.commands()).hasSize(expected == Outcome.COMMITTED ? 1 : 0);
    }

    @Test
    void aCopyStaysServedIfTieringIsOnAgainBeforeItsEndIsCommitted() {
        ClusterImage ending = image.apply(new TierCommand.SetRemoteLog(TOPIC, 0, log(4, Mode.RESTORED, 10, 20, 1)));

        var decision = new CopyCommit(List.of(byLeader(log(5, Mode.BACKUP, 10, 20, 1)))).decide(ending);

        assertThat(decision.reply().results().getFirst().outcome()).isEqualTo(Outcome.CONFLICT);
    }

    /// Until a follower knows of it, it may delete records that the leader believes it has.
    @Test
    void theEndOfTieringFencesTheFollowersEarlierFetches() {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        ClusterImage after = image.apply(new Command.SetConfig(topic, new TreeMap<>(), List.of(TieringConfig.ENABLE)));

        var decision = new CopyCommit(List.of(byLeader(log(4, Mode.RESTORED, 10, 20, 1)))).decide(after);
        for (Command command : decision.commands()) after = after.apply(command);

        assertThat(after.topic(TOPIC).orElseThrow().partitions())
                .containsExactly(new PartitionImage(List.of(1, 2), List.of(1, 2), 1, 5, 5));
    }

    @Test
    void aRepeatedChangeSucceedsWithoutACommand() {
        var decision = new CopyCommit(List.of(byLeader(CURRENT))).decide(image);

        assertThat(decision.reply().results()).containsExactly(new CopyCommit.Result(Outcome.COMMITTED, 3));
        assertThat(decision.commands()).isEmpty();
    }

    @Test
    void ofTwoChangesToOneVersionOnlyTheFirstCounts() {
        var changes = List.of(byLeader(log(4, Mode.TIERED, 15, 20, 1)), byLeader(log(4, Mode.TIERED, 10, 30, 5)));

        var decision = new CopyCommit(changes).decide(image);

        assertThat(decision.reply().results())
                .extracting(CopyCommit.Result::outcome)
                .containsExactly(Outcome.COMMITTED, Outcome.CONFLICT);
    }

    @Test
    void nothingIsCommittedBeforeTheUpgradeIsFinalized() {
        assertThatThrownBy(() -> new CopyCommit(List.of(byLeader(CURRENT))).decide(ClusterImage.EMPTY))
                .hasMessageContaining("finalize");
    }
}
