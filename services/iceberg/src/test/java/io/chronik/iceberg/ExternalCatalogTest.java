package io.chronik.iceberg;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.commit.Committer;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableStopped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.ExpireSnapshots;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ExternalCatalogTest {
    private final TestTable t;
    private final TestCatalog catalog;

    ExternalCatalogTest(@TempDir Path directory) throws IOException {
        t = new TestTable(directory);
        catalog = t.useExternalCatalog();
        t.commit("{'n':0,'s':{'a b':1}}");
    }

    @AfterEach
    void close() {
        t.close();
    }

    @Test
    void aLostResponseAndARivalDoubleNothing() {
        catalog.losesNextResponse = true;
        assertThatThrownBy(() -> t.commit("{'n':1}")).hasMessageContaining("catalog");
        t.commit("{'n':2}");
        catalog.beforeCommit.set(() -> t.round(new Committer(t)));
        assertThatThrownBy(() -> t.commit("{'n':3}")).hasMessageContaining("409");
        t.commit("{'n':4.5}");
        assertThat(t.rows("n")).containsExactly("0.0", "1.0", "2.0", "3.0", "4.5");
        assertThat(t.type("n")).isEqualTo("double");
    }

    @Test
    void aLateCommitCannotAddFilesThatASuccessorHasSwept() {
        catalog.beforeCommit.set(() -> new Committer(t)
                .round(new ScannedTopic("t", t.topic.id(), 0, false, true), TableSettings.of("t", Map.of()), Map::of));
        assertThatThrownBy(() -> t.commit("{'n':1}")).hasMessageContaining("409");
        t.round();
        assertThat(t.rows("n")).containsExactly("0", "1");
    }

    @Test
    void anotherEngineMayCompactAndExpire() throws IOException {
        t.topics.append("t", 0, 1_000, "gone", "{\"n\":0.5}");
        t.round();
        try (var tasks =
                t.table().newScan().filter(Expressions.equal("_key", "gone")).planFiles()) {
            DataFile old = tasks.iterator().next().file();
            String url = t.table().location() + "/data/compacted.parquet";
            t.store.objects().put(MemoryFiles.keyOf(url), t.store.objects().get(MemoryFiles.keyOf(old.location())));
            t.table()
                    .newRewrite()
                    .validateFromSnapshot(t.snapshotId())
                    .deleteFile(old)
                    .addFile(DataFiles.builder(t.table().spec())
                            .copy(old)
                            .withPath(url)
                            .build())
                    .commit();
        }
        t.table().expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();

        t.commit("{'n':2}");
        t.committer.purge("t", t.version().state().source(), new Job.Purge(Optional.empty(), Optional.of("gone")));

        assertThat(t.rows("n, s.\"a b\"")).containsExactly("0.0|1", "2.0|-");
        assertThat(t.table().snapshots()).hasSize(1);
        assertThat(t.objects("compacted.parquet")).isEmpty();

        t.store.objects().put(MemoryFiles.keyOf(t.table().location() + "/data/uncommitted.parquet"), new byte[1]);
        assertThat(purgeAll()).singleElement().asString().contains("Unused files");
    }

    @Test
    void otherChangesStopTheTableUntilTheyAreUndone() {
        t.commit("{'n':1}");
        Snapshot last = t.table().currentSnapshot();

        t.table().newDelete().deleteFromRowFilter(Expressions.alwaysTrue()).commit();
        assertStopped("changed the table's rows");
        t.table().manageSnapshots().rollbackTo(last.parentId()).commit();
        assertStopped("rolled the table back");
        t.table().manageSnapshots().setCurrentSnapshot(last.snapshotId()).commit();
        t.table().updateSchema().addColumn("theirs", Types.LongType.get()).commit();
        assertStopped("changed the table's columns");
        t.table().updateSchema().deleteColumn("theirs").commit();
        t.commit("{'n':2,'ours':'x'}");
        assertThat(t.rows("n, ours")).containsExactly("0|-", "1|-", "2|x");

        catalog.drop();
        assertStopped("dropped");
        assertThatThrownBy(() -> drop(false)).hasMessageContainingAll("renamed", "--force");
        assertThat(t.objects(".parquet")).isNotEmpty();
        drop(true);
        t.round();
        assertThat(t.rows("n")).containsExactly("0", "1", "2");
    }

    @Test
    void theTableOfAnotherClusterIsNeitherWrittenNorDropped() {
        String state = requireNonNull(t.table().properties().get("chronik.state"));
        t.table()
                .updateProperties()
                .set("chronik.state", state.replace(TestTable.URL, "s3://other"))
                .commit();
        assertStopped("another cluster");
        drop(true);
        assertStopped("another cluster");
    }

    @Test
    void aPurgeFailsWhileATagKeepsTheRows() {
        long snapshotId = t.table().currentSnapshot().snapshotId();
        t.table().manageSnapshots().createTag("audit", snapshotId).commit();

        assertThatThrownBy(this::purgeAll).hasMessageContaining("tags");

        t.table().manageSnapshots().removeTag("audit").commit();
        assertThat(purgeAll()).containsExactly("No current row has matched.");
        assertThat(t.objects(".parquet")).isEmpty();
    }

    @Test
    void withoutGarbageCollectionCommitsGoOnAndNoFileIsDeleted() {
        t.table().updateProperties().set("gc.enabled", "false").commit();
        t.settings.put("chronik.iceberg.snapshot.retention.ms", "0");
        List<String> shared = t.objects(".parquet");

        t.commit("{'n':1.5}");
        t.round();

        assertThat(t.rows("n")).containsExactly("0.0", "1.5");
        assertThatThrownBy(this::purgeAll).hasMessageContaining("gc.enabled");
        assertThatThrownBy(() -> drop(false)).hasMessageContaining("gc.enabled");
        assertThat(t.objects(".parquet")).containsAll(shared);
    }

    @Test
    void commentsSurviveNewColumnsAndWiderTypes() {
        t.table()
                .updateSchema()
                .updateColumnDoc("n", "cents")
                .updateColumnDoc("s.a b", "nested")
                .commit();

        t.commit("{'n':1.5,'added':1}");

        assertThat(t.table().schema().findField("n").doc()).isEqualTo("cents");
        assertThat(t.table().schema().findField("s.a b").doc()).isEqualTo("nested");
    }

    @Test
    void compactionAndExpiryDoNotHideChangedRows() {
        t.table().newOverwrite().commit();
        long overwriteId = t.table().currentSnapshot().snapshotId();
        compactAndExpire();

        assertStopped("chronik.snapshot to " + overwriteId);

        t.table()
                .updateProperties()
                .set("chronik.snapshot", Long.toString(overwriteId))
                .commit();
        t.round();
        compactAndExpire();
        t.commit("{'n':1}");
        assertThat(t.rows("n")).containsExactly("0", "1");
    }

    @Test
    void aCatalogThatHasLostACommitStopsTheTableAndCostsNoFile() {
        TableMetadata backup = catalog.current();
        t.commit("{'n':1}");
        TableMetadata newest = catalog.current();
        t.topics.deleteBefore("t", 0, 2);

        catalog.commit(newest, backup);

        for (int round = 0; round < 3; round++) assertStopped(newest.metadataFileLocation());
        catalog.commit(backup, newest);
        t.commit("{'n':2}");
        assertThat(t.rows("n")).containsExactly("0", "1", "2");
    }

    private void compactAndExpire() {
        t.table().rewriteManifests().clusterBy(_ -> 0).commit();
        t.table()
                .expireSnapshots()
                .expireOlderThan(Long.MAX_VALUE)
                .cleanupLevel(ExpireSnapshots.CleanupLevel.NONE)
                .commit();
    }

    private void drop(boolean isForced) {
        t.committer.drop("t", t.version().state().source(), isForced);
    }

    private List<String> purgeAll() {
        return t.committer.purge("t", t.version().state().source(), new Job.Purge(Optional.empty(), Optional.empty()));
    }

    private void assertStopped(String cause) {
        assertThatThrownBy(t::round).isInstanceOf(TableStopped.class).hasMessageContaining(cause);
    }
}
