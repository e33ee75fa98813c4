package io.chronik.it.history;

import static java.util.Comparator.naturalOrder;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.chronik.it.node.TempDirs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Takes sets of rows through their events, one set after the other on the same site. The rows of a set take each step
/// at the same time, and share one outage for each event of their sequences. A row that fails takes no further event.
final class Trial implements AutoCloseable {
    /// More would only make clients time out on a small machine.
    private static final Semaphore CELLS_AT_ONCE = new Semaphore(12, true);

    private final Site site = new Site();
    private final Table table;
    private final Set<Row> failed = ConcurrentHashMap.newKeySet();
    private final long startNs = System.nanoTime();

    private int rowCount;

    Trial(Table table) {
        this.table = table;
    }

    /// @param sequences of equal length. A cluster-wide event must be at the same place in all.
    void run(List<List<Row.Case>> sequences) {
        List<Row> rows = sequences.stream()
                .map(sequence -> new Row(site, rowCount++, sequence))
                .toList();
        rows.forEach(row -> table.addRow(label(row)));
        try {
            begin(rows);
            for (int index = 0; index < sequences.getFirst().size(); index++) undergo(intact(rows), index);
        } catch (RuntimeException | AssertionError e) {
            intact(rows).forEach(row -> fail(row, e));
        }
    }

    private void begin(List<Row> rows) {
        site.start();
        site.clear();
        each(rows, Row::create);
        site.linkAgain();
        report("created");
        each(rows, Row::writeAndFollow);
        report("followed");
    }

    private void undergo(List<Row> rows, int index) {
        Map<Row, Steps> byRow = new HashMap<>();
        rows.forEach(row -> byRow.put(row, row.cases().get(index).event().stepsFor(row)));
        Function<Row, Steps> steps = row -> requireNonNull(byRow.get(row));
        each(rows, row -> {
            row.effect(Effect.KEEPS);
            row.moveTo(Row.ALL_NODES);
            if (!row.isEverCompacted()) new StoredRecords(row).dropLocalRecords();
            steps.apply(row).prepare();
        });
        site.backUp();
        report("prepared");

        List<Row> undisturbed = rows.stream()
                .filter(row -> !row.cases().get(index).needsOutage())
                .toList();
        each(undisturbed, row -> steps.apply(row).leadUp());
        happen(undisturbed, steps);
        each(undisturbed, Trial::writeMore);
        compare(undisturbed, index);

        List<Row> others =
                intact(rows).stream().filter(row -> !undisturbed.contains(row)).toList();
        if (others.isEmpty()) return;
        Outage outage = others.stream()
                .map(row -> outageOf(row, index))
                .max(naturalOrder())
                .orElseThrow();
        outage.stage(site, others, () -> each(others, row -> steps.apply(row).leadUp()));
        report("outage " + outage);
        happen(others, steps);
        each(others.stream().filter(row -> row.cases().get(index).isNodeDown()).toList(), Trial::writeMore);
        site.start();
        report("all nodes are back");
        each(others.stream().filter(row -> !row.cases().get(index).isNodeDown()).toList(), Trial::writeMore);
        compare(others, index);
    }

    private static Outage outageOf(Row row, int index) {
        return row.cases().get(index).event().outage;
    }

    private void happen(List<Row> rows, Function<Row, Steps> steps) {
        for (Row row : rows)
            if (steps.apply(row).isAlone())
                each(List.of(row), _ -> steps.apply(row).happen());
        each(
                rows.stream().filter(row -> !steps.apply(row).isAlone()).toList(),
                row -> steps.apply(row).happen());
    }

    private static void writeMore(Row row) {
        row.schemas().writeOrRegister(() -> row.writer().write(row.site().cluster(), Writer.MANY));
    }

    private void compare(List<Row> rows, int index) {
        each(rows, row -> {
            row.effect(row.cases().get(index).event().effect);
            row.scan();
            inTurns(follower -> {
                try {
                    row.check(follower).compare();
                } catch (RuntimeException | AssertionError e) {
                    report(label(row) + ", " + follower + " has failed after event " + (index + 1));
                    table.fail(label(row), follower, e);
                    failed.add(row);
                }
            });
        });
        if (!rows.isEmpty()) report(rows.size() + " rows were compared");
    }

    static void inTurns(Consumer<Follower> action) {
        Map<Integer, List<Follower>> turns =
                Stream.of(Follower.values()).collect(groupingBy(follower -> follower.turn, TreeMap::new, toList()));
        turns.values()
                .forEach(followers -> concurrently(followers, follower -> {
                    CELLS_AT_ONCE.acquireUninterruptibly();

                    try {
                        action.accept(follower);
                    } catch (RuntimeException | AssertionError e) {
                        throw new AssertionError(follower + " before the event: " + e, e);
                    } finally {
                        CELLS_AT_ONCE.release();
                    }
                }));
    }

    private void each(List<Row> rows, Consumer<Row> action) {
        concurrently(intact(rows), row -> {
            try {
                action.accept(row);
            } catch (RuntimeException | AssertionError e) {
                fail(row, e);
            }
        });
    }

    private static <T> void concurrently(List<T> items, Consumer<T> action) {
        List<Future<?>> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            items.forEach(item -> results.add(threads.submit(() -> action.accept(item))));
        }
        for (Future<?> result : results)
            if (result.state() == Future.State.FAILED)
                throw new AssertionError(result.exceptionNow().getMessage(), result.exceptionNow());
    }

    private void fail(Row row, Throwable cause) {
        report(label(row) + " could not be staged");
        table.failRow(label(row), cause);
        failed.add(row);
    }

    private List<Row> intact(List<Row> rows) {
        return rows.stream().filter(row -> !failed.contains(row)).toList();
    }

    /// As `-Dit.rows` takes it.
    private static String label(Row row) {
        return row.cases().stream().map(Row.Case::toString).collect(joining("+"));
    }

    @Override
    public void close() {
        site.close();
        if (failed.isEmpty()) TempDirs.delete(site.directory());
        else report("the nodes' files stay in " + site.directory());
    }

    private void report(String progress) {
        System.out.printf(
                "history: %3d s: %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), progress);
    }
}
