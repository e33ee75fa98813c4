package io.chronik.search.query.clause;

import io.chronik.search.query.request.SearchDeadline;
import io.chronik.search.query.scope.SearchScope;
import org.apache.lucene.search.IndexSearcher;

/// Stops the compilation of a query that has too many clauses. Lucene would notice only after all of them were built.
final class ClauseBudget {
    private final SearchDeadline deadline;
    private int clauses;

    ClauseBudget(SearchDeadline deadline) {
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
