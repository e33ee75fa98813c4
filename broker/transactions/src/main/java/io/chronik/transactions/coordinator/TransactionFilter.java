package io.chronik.transactions.coordinator;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRegularExpression;

/// The filters of ListTransactions. An empty list matches everything, and so does a negative `olderThanMs`.
public final class TransactionFilter {
    /// The transactions that are open, or whose end is not known everywhere.
    static final TransactionFilter OPEN = new TransactionFilter(
            Stream.of(Transaction.Status.ONGOING, Transaction.Status.PREPARE_COMMIT, Transaction.Status.PREPARE_ABORT)
                    .map(Transaction.Status::title)
                    .toList(),
            List.of(),
            -1,
            Optional.empty());

    private final Set<String> states;
    private final Set<Long> producerIds;
    private final long olderThanMs;
    private final Optional<Pattern> pattern;

    /// `idPattern` matches whole transactional ids.
    ///
    /// @throws InvalidRegularExpression when it can't be read
    public TransactionFilter(
            Collection<String> states, Collection<Long> producerIds, long olderThanMs, Optional<String> idPattern) {
        this.states = Set.copyOf(states);
        this.producerIds = Set.copyOf(producerIds);
        this.olderThanMs = olderThanMs;
        try {
            this.pattern = idPattern.map(Pattern::compile);
        } catch (PatternSyntaxException e) {
            throw new InvalidRegularExpression("The transactional id pattern is invalid: " + e.getMessage());
        }
    }

    /// The names that are no state of a transaction.
    public List<String> unknownStates() {
        return states.stream().filter(state -> !isState(state)).sorted().toList();
    }

    private static boolean isState(String title) {
        return Arrays.stream(Transaction.Status.values())
                .anyMatch(status -> status.title().equals(title));
    }

    boolean takes(String id, Transaction transaction, long nowMs) {
        return (states.isEmpty() || states.contains(transaction.status().title()))
                && (producerIds.isEmpty() || producerIds.contains(transaction.producerId()))
                && (olderThanMs < 0 || nowMs - transaction.startMs() > olderThanMs)
                && pattern.map(whole -> whole.matches(id)).orElse(true);
    }
}
