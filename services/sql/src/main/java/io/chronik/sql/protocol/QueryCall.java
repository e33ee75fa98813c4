package io.chronik.sql.protocol;

import io.chronik.api.child.ChildProtocol;
import io.chronik.api.child.ClusterAccess;
import io.chronik.sql.message.SqlPage;
import java.time.Duration;

/// A request to a child, which runs one query at a time. The response is the query's next page, or only its
/// progress if there is none within [#WAIT].
public sealed interface QueryCall {
    ChildProtocol<QueryCall, SqlPage> PROTOCOL = new ChildProtocol<>(QueryCall.class, SqlPage.class);

    Duration WAIT = Duration.ofMillis(100);

    record Start(ClusterAccess access, SubmittedQuery submitted, QueryLimits limits) implements QueryCall {}

    record Next() implements QueryCall {}

    /// Ends the query. After the response, the child is free for another one.
    record End() implements QueryCall {}
}
