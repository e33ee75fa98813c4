package io.chronik.groups.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.server.recovery.InternalFormats.Offsets.Commit;
import io.chronik.server.recovery.RestoreRepair;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.Test;

/// A backup has a commit beyond the end of its partition.
class RestoredOffsetsTest {
    private static final Uuid ID = new Uuid(1, 1);
    private static final long END = 100;
    private static final long NOW_MS = 5_000;

    private final ClusterImage created = ClusterImage.EMPTY.apply(new Command.CreateTopic(
            "orders", ID, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>()));
    private final ClusterImage trashed = created.apply(new TrashCommand.TrashTopic(ID, 0));

    @Test
    void theCommitMovesBack() {
        assertMovesBack(created, ID);
    }

    @Test
    void itDoesSoInATopicThatWasUndeleted() {
        assertMovesBack(trashed.apply(new TrashCommand.RestoreTopic(ID, ID, "orders", new TreeMap<>())), ID);
    }

    @Test
    void itDoesSoInATopicThatIsInTheTrash() {
        assertMovesBack(trashed, ID);
    }

    @Test
    void itDoesSoUnderTheFormerIdOfARenamedTopic() {
        Uuid renamed = new Uuid(2, 2);

        assertMovesBack(trashed.apply(new TrashCommand.RestoreTopic(ID, renamed, "sales", new TreeMap<>())), renamed);
    }

    private static void assertMovesBack(ClusterImage image, Uuid currentId) {
        ByteBuffer key = MessageUtil.toCoordinatorTypePrefixedByteBuffer(
                new OffsetCommitKey().setGroup("billing").setTopic("orders"));
        ByteBuffer value = MessageUtil.toVersionPrefixedByteBuffer(
                OffsetCommitValue.HIGHEST_SUPPORTED_VERSION,
                new OffsetCommitValue().setOffset(150).setLeaderEpoch(0).setTopicId(ID));

        RestoreRepair.Result result = RestoreRepair.ofGroups(
                Map.of(key, value), image, (id, _) -> id.equals(currentId) ? END : Long.MAX_VALUE, NOW_MS);

        assertThat(result.records()).singleElement().satisfies(record -> {
            assertThat(record.key()).isEqualTo(key);
            assertThat(new StoredOffsets().commit(record.value())).isEqualTo(new Commit(END, ID, -1, NOW_MS));
        });
    }
}
