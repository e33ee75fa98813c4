package io.chronik.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.commit.Committer;
import io.chronik.iceberg.state.TableState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableMaintenanceTest {
    private static final long DAY_MS = 86_400_000;

    private final TestTable t;

    TableMaintenanceTest(@TempDir Path directory) {
        t = new TestTable(directory);
    }

    @Test
    @Tag("slow")
    void filesAreMergedAndGoWithTheirLastSnapshot() {
        for (int n = 0; n < 100; n++) t.commit("{'n':" + n + "}");
        t.round();
        assertThat(t.version().files()).isLessThan(8);
        assertThat(t.table().snapshots()).hasSize(100);
        Snapshot oldest = t.table().snapshots().iterator().next();
        assertThat(oldest.summary())
                .containsEntry(
                        "chronik.offsets",
                        "0:"
                                + t.rows(t.table().newScan().useSnapshot(oldest.snapshotId()), "n")
                                        .size() + ",1:0");

        t.retentionAheadMs = 2 * DAY_MS;
        t.round();

        assertThat(t.table().snapshots()).hasSize(1);
        assertThat(t.objects(".parquet")).hasSize((int) t.version().files());
        assertThat(t.objects("")).hasSizeLessThan(35);
        assertThat(t.rows("n")).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void filesThatAreLargeForTheDiskAreNotMerged() {
        t.commit("{'n':0}");
        t.roomBytes = 3 * t.version().bytes();
        for (int n = 1; n < 9; n++) t.commit("{'n':" + n + "}");

        assertThat(t.table().snapshots()).hasSize(9);
        assertThat(t.version().files()).isEqualTo(9);

        t.roomBytes = Long.MAX_VALUE;
        t.round();
        assertThat(t.version().files()).isEqualTo(1);
    }

    @Test
    void rowsExpireByTheirTimestampsAndDoNotReturn() {
        long nowMs = System.currentTimeMillis();
        for (long timeMs : List.of(nowMs - 3 * DAY_MS, nowMs, -1L)) t.topics.append("t", 0, timeMs, null, "{}");
        t.topics.append("t", 1, 5, null, "{}");
        t.settings.put("chronik.iceberg.retention.ms", Long.toString(DAY_MS));
        t.round();
        assertThat(t.rows("_offset")).containsExactly("1", "2");
        t.retentionAheadMs = 2 * DAY_MS;
        t.round(new Committer(t));
        assertThat(t.rows("_offset")).containsExactly("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "latest"})
    @Tag("slow")
    void aPurgeLeavesNoObjectWithTheKey(String mode) {
        t.settings.put("chronik.iceberg.mode", mode);
        for (int i = 0; i < 3; i++) {
            t.topics.append("t", 0, i, "o'secret", "{}");
            t.topics.append("t", 0, i, "k" + i, "{}");
            t.round();
        }
        List<String> before = t.objects("/tables/").stream()
                .filter(key -> !key.endsWith(".json"))
                .toList();
        TableState.Source source = t.version().state().source();

        t.committer.purge("t", source, new Job.Purge(Optional.empty(), Optional.of("o'secret")));
        assertThat(t.rows("_key")).containsExactly("k0", "k1", "k2");
        assertThat(t.objects("")).doesNotContainAnyElementsOf(before);
        assertThat(t.table().currentSnapshot().dataManifests(t.table().io())).noneMatch(ManifestFile::hasDeletedFiles);

        t.committer.purge("t", source, new Job.Purge(Optional.of(2L), Optional.empty()));
        assertThat(t.rows("_key")).containsExactly("k2");
        t.committer.purge("t", source, new Job.Purge(Optional.empty(), Optional.empty()));
        t.round();
        assertThat(t.objects(".parquet")).isEmpty();
    }
}
