package io.chronik.postgres;

import io.chronik.host.config.NodeConfig;
import io.chronik.sql.protocol.QueryPort;

/// Offers the [PostgresPort] to the SQL feature.
public final class PostgresQueryPort implements QueryPort {
    @Override
    public Configured configure(NodeConfig config) {
        PostgresConfig postgres = PostgresConfig.of(config);
        return (security, queries, guard) -> new PostgresPort(postgres, security, queries, guard);
    }
}
