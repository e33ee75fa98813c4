package io.chronik.it.history;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The followers of one row. One that has failed is left out from then on, and the others go on.
final class Cells {
    /// More would only make clients time out on a small machine.
    private static final Semaphore AT_ONCE = new Semaphore(12, true);

    private final Map<Follower, Check> checks = new EnumMap<>(Follower.class);
    private final Set<Follower> failed = ConcurrentHashMap.newKeySet();
    private final BiConsumer<Follower, Throwable> onFailure;

    Cells(Row row, BiConsumer<Follower, Throwable> onFailure) {
        this.onFailure = onFailure;
        for (Follower follower : Follower.values()) checks.put(follower, follower.checkFor(row));
    }

    void follow() {
        inTurns(check -> {
            try {
                check.follow();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("before the event: " + e, e);
            }
        });
    }

    void compare() {
        inTurns(Check::compare);
    }

    boolean hasFailed() {
        return !failed.isEmpty();
    }

    private void inTurns(Consumer<Check> action) {
        Map<Integer, List<Follower>> turns = Stream.of(Follower.values())
                .filter(follower -> !failed.contains(follower))
                .collect(groupingBy(follower -> follower.turn, TreeMap::new, toList()));
        for (List<Follower> followers : turns.values())
            Trial.concurrently(followers, follower -> run(follower, action));
    }

    private void run(Follower follower, Consumer<Check> action) {
        AT_ONCE.acquireUninterruptibly();
        try {
            action.accept(requireNonNull(checks.get(follower)));
        } catch (RuntimeException | AssertionError e) {
            failed.add(follower);
            onFailure.accept(follower, e);
        } finally {
            AT_ONCE.release();
        }
    }
}
