package io.chronik.search.query.clause;

import io.chronik.search.query.request.Deadline;
import io.chronik.search.query.scope.SearchScope;
import org.apache.lucene.search.IndexSearcher;

/// Stops the compilation of a query that has too many clauses. Lucene would notice only after all of them were built.
final class ClauseBudget {
    private final Deadline deadline;
    private int clauses;

    ClauseBudget(Deadline deadline) {
        this.deadline = deadline;
    }

    void spend() {
        checkTime();
        if (++clauses > SearchScope.MAX_CLAUSES) throw new IndexSearcher.TooManyClauses();
    }

    void checkTime() {
        deadline.check();
    }
}
