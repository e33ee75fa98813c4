package io.chronik.sql.message;

import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.Map;

/// Runs queries on the first bootstrap server that responds, one at a time. It connects on first use.
public final class SqlClient implements AutoCloseable {
    private final ExtensionClient client;

    /// `properties` are admin client properties, including TLS and SASL.
    public SqlClient(Map<String, Object> properties) {
        client = new ExtensionClient(properties);
    }

    /// Sends nothing before the first [Result#next]. Close the previous result first.
    public Result query(SqlQuery query) {
        return new Result(query);
    }

    @Override
    public void close() {
        client.close();
    }

    /// The pages of one query. Only [#cancel] may be called from another thread.
    public final class Result implements AutoCloseable {
        private SqlRequest request;
        private boolean isRunning;
        private volatile boolean isCancelled;

        private Result(SqlQuery query) {
            request = new SqlRequest.StartQuery(query);
        }

        /// Returns within about a quarter second, with data or only with the progress. Call it until a page is the
        /// last. If the query fails, that page has the error.
        ///
        /// @throws Failure if the node does not respond, or does not support SQL
        public SqlPage next() {
            isRunning = false;
            SqlPage page = client.send(SqlRequest.EXTENSION, isCancelled ? new SqlRequest.CancelQuery() : request);
            request = new SqlRequest.NextPage();
            isRunning = !page.isLast();
            return page;
        }

        /// Makes the following [#next] end the query and return the error CANCELLED. Does not block.
        public void cancel() {
            isCancelled = true;
        }

        /// Ends the query, if it still runs.
        @Override
        public void close() {
            cancel();
            try {
                if (isRunning) next();
            } catch (Failure _) {
                // The query has ended with its connection.
            }
        }
    }
}
