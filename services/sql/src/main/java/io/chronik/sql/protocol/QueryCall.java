package io.chronik.sql.protocol;

import io.chronik.api.child.ChildAccess;
import io.chronik.api.child.ChildProtocol;
import io.chronik.sql.message.SqlPage;
import java.time.Duration;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/// A request to a child, which runs one query at a time. The response is the query's next page, or only its
/// progress if there is none within [#WAIT].
public sealed interface QueryCall {
    ChildProtocol<QueryCall, SqlPage> PROTOCOL = new ChildProtocol<>(QueryCall.class, SqlPage.class);

    Duration WAIT = Duration.ofMillis(100);

    /// @param icebergTopics the ids of the topics for which the query asks for the files of an Iceberg table
    record Start(ChildAccess access, SubmittedQuery submitted, QueryLimits limits, Set<Uuid> icebergTopics)
            implements QueryCall {}

    record Next() implements QueryCall {}

    /// Ends the query. After the response, the child is free for another one.
    record End() implements QueryCall {}
}
