package io.chronik.sql.protocol;

import io.chronik.api.authorization.ClientSecurity;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.isolation.FeatureGuard;
import java.io.IOException;

/// A listener that serves queries in PostgreSQL's protocol. Its module names it in `META-INF/services`, and it is
/// loaded only if [#LISTENER] is set.
public interface QueryPort {
    /// A constant, so that reading the setting loads no class.
    String LISTENER = "chronik.sql.postgres.listener";

    /// Checks the settings, before the node has bound a port.
    Configured configure(NodeConfig config);

    interface Configured {
        /// Binds the port, and serves until the result is closed.
        AutoCloseable open(ClientSecurity security, SqlQueries queries, FeatureGuard guard) throws IOException;
    }
}
