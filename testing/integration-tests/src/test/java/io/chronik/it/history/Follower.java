package io.chronik.it.history;

import java.util.function.Function;

/// What keeps state that depends on a log: the columns of the table. Those of one turn are compared at the same time.
enum Follower {
    TRANSACTIONS(0, Transactions::new),
    GROUP_WITH_EPOCH(0, row -> row.group("epoch")::readWithEpoch),
    GROUP_WITHOUT_EPOCH(0, row -> row.group("plain")::readWithoutEpoch),
    LAG(0, row -> row.group("lag")::compareLag),
    QUEUE(0, row -> row.queue()::work),
    REDRIVE(1, row -> row.queue()::redrive),
    HOLDS(0, row -> row.reminders()::compareHolds),
    REGISTRY(0, row -> row.schemas()::compare),
    SEARCH(0, row -> new Searches(row)::compareIndexes),
    SCROLL(1, row -> new Searches(row)::compareScrolls),
    SQL(0, row -> Check.afterwards(new Queries(row)::compareResults)),
    PARQUET(1, Queries::new),
    ICEBERG(1, IcebergTable::new),
    MIRROR(1, Mirror::new),
    BACKUP(2, row -> Check.afterwards(new StoredRecords(row)::compareBackup)),
    TIERS(2, row -> Check.afterwards(new StoredRecords(row)::compareTiers)),
    VERIFY(3, row -> Check.afterwards(new Reports(row)::verify)),
    HEALTH(3, row -> Check.afterwards(new Reports(row)::health));

    final int turn;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Function<Row, Check> check;

    Follower(int turn, Function<Row, Check> check) {
        this.turn = turn;
        this.check = check;
    }

    Check checkFor(Row row) {
        return check.apply(row);
    }
}
