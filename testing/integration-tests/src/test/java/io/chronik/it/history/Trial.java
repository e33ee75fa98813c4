package io.chronik.it.history;

import static java.util.Comparator.naturalOrder;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.chronik.it.node.TempDirs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Takes sets of rows through their events, one set after the other on the same site. The rows of a set take each
/// step at the same time, and share one outage for each event of their sequences. A row that fails takes no further
/// event, and the next set gets a new site.
final class Trial implements AutoCloseable {
    private final Table table;
    private final Supplier<Site> sites;
    private final Set<Row> failed = ConcurrentHashMap.newKeySet();
    private final long startNs = System.nanoTime();

    private Site site;
    private int rowCount;

    Trial(Table table, Supplier<Site> sites) {
        this.table = table;
        this.sites = sites;
        this.site = sites.get();
    }

    /// @param sequences of equal length. A cluster-wide event must be at the same place in all.
    void run(List<List<Row.Case>> sequences) {
        if (!failed.isEmpty()) {
            close();
            failed.clear();
            site = sites.get();
        }
        List<Row> rows = sequences.stream()
                .map(cases -> new Row(site, rowCount++, cases, (cell, cause) -> failCell(label(cases), cell, cause)))
                .toList();
        sequences.forEach(cases -> table.addRow(label(cases)));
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
            row.schemas().followRename();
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
        writeMore(undisturbed, index);
        compare(undisturbed, index, steps);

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
        writeMore(
                others.stream()
                        .filter(row -> row.cases().get(index).isNodeDown())
                        .toList(),
                index);
        site.start();
        outage.end(site);
        each(others, row -> steps.apply(row).afterOutage());
        report("all nodes are back");
        writeMore(
                others.stream()
                        .filter(row -> !row.cases().get(index).isNodeDown())
                        .toList(),
                index);
        compare(others, index, steps);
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

    private void writeMore(List<Row> rows, int index) {
        each(rows, row -> {
            if (!row.cases().get(index).event().leavesTopicEmpty()) write(row);
        });
    }

    private static void write(Row row) {
        row.schemas().writeOrRegister(() -> row.writer().write(row.site().cluster(), Writer.MANY));
    }

    private void compare(List<Row> rows, int index, Function<Row, Steps> steps) {
        each(rows, row -> {
            Event event = row.cases().get(index).event();
            row.compare(event.effect);
            if (event.leavesTopicEmpty()) {
                write(row);
                row.compare(Effect.KEEPS);
            }
            if (row.hasFailed()) failed.add(row);
            else steps.apply(row).finish();
        });
        if (!rows.isEmpty()) report(rows.size() + " rows were compared");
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

    static <T> void concurrently(List<T> items, Consumer<T> action) {
        List<Future<?>> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            items.forEach(item -> results.add(threads.submit(() -> action.accept(item))));
        }
        for (Future<?> result : results)
            if (result.state() == Future.State.FAILED)
                throw new AssertionError(result.exceptionNow().getMessage(), result.exceptionNow());
    }

    private void failCell(String row, Follower follower, Throwable cause) {
        report(row + ", " + follower + " has failed");
        table.fail(row, follower, cause);
    }

    private void fail(Row row, Throwable cause) {
        report(label(row.cases()) + " could not be staged");
        table.failRow(label(row.cases()), cause);
        failed.add(row);
    }

    private List<Row> intact(List<Row> rows) {
        return rows.stream().filter(row -> !failed.contains(row)).toList();
    }

    /// As `-Dit.rows` takes it.
    private static String label(List<Row.Case> cases) {
        return cases.stream().map(Row.Case::toString).collect(joining("+"));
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
