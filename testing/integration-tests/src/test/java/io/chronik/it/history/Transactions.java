package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// Compares the scan itself with what was written: every other follower relies on it.
final class Transactions implements Check {
    private final Row row;
    private List<Entry> before = List.of();

    Transactions(Row row) {
        this.row = row;
    }

    @Override
    public void compare() {
        List<Entry> earlier = before;
        before = row.entries();
        List<Long> serials = Entry.serials(row.entries());
        assertThat(serials)
                .as("the records that a read_committed consumer gets")
                .doesNotHaveDuplicates()
                .isSubsetOf(row.writer().committed())
                .containsAll(row.writer().lastWritten());
        if (row.effect().losesRecords())
            assertThat(serials.containsAll(Entry.serials(earlier)))
                    .as("the event has left all records")
                    .isFalse();
        else if (!earlier.isEmpty())
            // Replicas compact at their own pace.
            assertThat(row.entries()).containsAll(row.isEverCompacted() ? Entry.latest(earlier) : earlier);
    }
}
