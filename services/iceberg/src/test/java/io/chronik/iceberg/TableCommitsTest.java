package io.chronik.iceberg;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.iceberg.catalog.StoreCatalog;
import io.chronik.iceberg.commit.Committer;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.objectstore.StoreFailure;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.plan.LeaderLogs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TableCommitsTest {
    private final TestTable t;
    private int produced;

    TableCommitsTest(@TempDir Path directory) {
        t = new TestTable(directory);
    }

    private void produce() {
        t.topics.append("t", 0, 1_000, null, "{\"n\":" + produced++ + "}");
    }

    private void assertComplete() {
        assertThat(t.rows("n"))
                .isEqualTo(
                        IntStream.range(0, produced).mapToObj(Integer::toString).toList());
    }

    private void tryRound() {
        try {
            t.round();
        } catch (Failure | TableStopped _) {
            // The next round must put it right.
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anyRequestToTheStoreCanFailOrLoseItsResponse(boolean takesEffect) {
        AtomicInteger countdown = new AtomicInteger();
        for (int step = 1; countdown.get() <= 0; step++) {
            produce();
            countdown.set(step);
            if (takesEffect) t.store.failAfterEffect(StoreFailure.Kind.TIMEOUT, _ -> countdown.decrementAndGet() == 0);
            else t.store.fail(StoreFailure.Kind.TIMEOUT, _ -> countdown.decrementAndGet() == 0);
            tryRound();
            t.store.heal();
            t.round();
            assertComplete();
        }
        assertThat(produced).isGreaterThan(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitterCanBePausedAtAnyRequestWhileASuccessorCommitsAndSweeps(boolean isSweeping) {
        t.round();
        AtomicInteger countdown = new AtomicInteger();
        for (int step = 1; countdown.get() <= 0; step++) {
            if (!isSweeping) produce();
            countdown.set(step);
            t.store.fail(StoreFailure.Kind.TIMEOUT, _ -> {
                if (countdown.decrementAndGet() == 0) {
                    Committer successor = new Committer(t);
                    produce();
                    t.round(successor);
                    t.round(successor);
                }
                return false;
            });
            tryRound();
            t.store.heal();
            assertComplete();
            tryRound();
            t.round();
        }
        assertComplete();
    }

    /// Retention relies on what it has read.
    @Test
    void aHeadThatAReaderHasSeenIsNeverUndone() {
        AtomicInteger countdown = new AtomicInteger();
        for (int step = 1; countdown.get() <= 0; step++) {
            String name = "t" + step;
            Function<String, Head> head =
                    topic -> new Head(new TableState.Source(topic, Uuid.ONE_UUID, "append", ""), Optional.empty());
            StoreCatalog.Term first = t.catalog().begin(name);
            first.commit(head.apply("old"));
            AtomicReference<String> seen = new AtomicReference<>("old");
            countdown.set(step);
            t.store.fail(StoreFailure.Kind.TIMEOUT, _ -> {
                if (countdown.decrementAndGet() != 0) return false;
                try {
                    first.commit(head.apply("new"));
                } catch (Failure deposed) {
                    assertThat(deposed).hasMessageContaining("taken over");
                }
                seen.set(t.catalog().head(name).orElseThrow().topic());
                return false;
            });
            String inherited = t.catalog().begin(name).head().orElseThrow().topic();
            t.store.heal();
            assertThat(inherited).isIn(seen.get(), "new");
        }
    }

    @Test
    void aLogThatIsNotTheTablesStopsIt() {
        t.commit("{'n':1}", "{'n':2}");
        ScannedTopic first = t.topic;

        t.epochs = List.of(new EpochStart(0, 0), new EpochStart(1, 1));
        assertThatThrownBy(t::round).isInstanceOf(TableStopped.class).hasMessageContaining("truncated");
        t.epochs = t.epochs.subList(0, 1);

        t.topic = t.topics.create("t", 2);
        assertThatThrownBy(t::round).hasMessageContaining("created again");

        // A restored copy has the same id and epochs. It is shorter at first, and then has other records.
        t.topic = first;
        assertThatThrownBy(() -> t.commit("{'n':1}")).hasMessageContaining("ahead of the log");
        assertThatThrownBy(() -> t.commit("{'n':7}", "{'n':8}")).hasMessageContaining("ahead of the log");
        t.topics.deleteBefore("t", 0, 2);
        assertThatThrownBy(t::round).hasMessageContaining("ahead of the log");
        assertThat(t.rows("n")).containsExactly("1", "2");

        t.committer.drop("t", t.version().state().source(), false);
        assertThat(t.objects("/tables/")).isEmpty();
        t.round();
        assertThat(t.rows("n")).containsExactly("8");
    }

    @Test
    void recordsThatWereDeletedBeforeTheTableHadThemAreCountedOnce() {
        t.commit("{'n':-1}");
        for (int i = 0; i < 5; i++) produce();
        t.topics.deleteBefore("t", 0, 4);
        t.round();
        t.round();
        assertThat(t.rows("_offset")).containsExactly("0", "4", "5");
        assertThat(t.version().state().progress().missedOffsets()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPartitionsFirstRecordsAreMissedOnlyIfItIsYoungerThanTheTable(boolean isAdded) {
        var first = LeaderLogs.of(0, 0, 0, 0, 0, -1, t.epochs);
        t.committer.round(
                new ScannedTopic("t", t.topic.id(), isAdded ? 1 : 2, false, true),
                TableSettings.of("t", Map.of()),
                () -> Map.of(0, first));
        for (int i = 0; i < 3; i++) t.topics.append("t", 1, 1_000, null, "{}");
        t.topics.deleteBefore("t", 1, 2);

        t.round();

        assertThat(t.rows("_offset")).containsExactly("2");
        assertThat(t.version().state().progress().missedOffsets()).isEqualTo(isAdded ? 2 : 0);
    }

    @Test
    void damageInTheStoreIsNeitherCopiedNorSweptAway() {
        t.commit("{'n':0}");
        requireNonNull(t.store.objects().get(t.objects(".commit").getLast()))[20] ^= 1;
        assertThat(t.version().rows()).isOne();

        String file = t.objects(".parquet").getFirst();
        byte[] bytes = requireNonNull(t.store.objects().remove(file));
        assertThatThrownBy(t::round).isInstanceOf(TableStopped.class).hasMessageContaining(file + " is missing");

        bytes[20] ^= 1;
        t.store.objects().put(file, bytes);
        assertThatThrownBy(() -> IntStream.range(0, 8).forEach(_ -> t.commit("{}")))
                .hasMessageContaining("checksum");

        t.objects("/catalog/").forEach(t.store.objects()::remove);
        assertThatThrownBy(t::round).hasMessageContaining("has data files");
        assertThat(t.store.objects()).containsKey(file);
    }
}
