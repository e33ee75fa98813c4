package io.chronik.sql;

import io.chronik.api.Service;
import io.chronik.api.ServiceCluster;
import io.chronik.api.ServiceNode;
import io.chronik.api.ServingNode;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.isolation.Causes;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.http.protocol.HttpError;
import io.chronik.sql.copies.node.ParquetCopies;
import io.chronik.sql.cut.CutPeers;
import io.chronik.sql.cut.CutService;
import io.chronik.sql.http.SqlRoutes;
import io.chronik.sql.node.NodeQueries;
import io.chronik.sql.node.QueryMetrics;
import io.chronik.sql.node.SqlService;
import io.chronik.sql.process.EngineProcesses;
import io.chronik.sql.protocol.QueryPort;
import io.chronik.sql.protocol.SqlQueries;
import io.chronik.sql.time.TimeLimitService;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds SQL to a node. Everything else is loaded by the first query.
public final class SqlFeature implements Service {
    private static final String NO_POSTGRES = "The PostgreSQL port of " + QueryPort.LISTENER
            + " is closed, because the jar chronik-postgres is missing or corrupt. Reinstall Chronik.";

    private final Lazy<EngineProcesses> processes = new Lazy<>(() -> guard().build(() -> new EngineProcesses(
            name(), cluster().node().config(), guard(), cluster().replicas().space())));
    private final Lazy<NodeQueries> queries =
            new Lazy<>(() -> guard().build(() -> new NodeQueries(cluster(), processes.get())));
    private final ParquetCopies copies = new ParquetCopies(processes);
    private volatile @Nullable ServiceCluster cluster;
    private QueryPort.@Nullable Configured postgres;

    @Override
    public String name() {
        return "sql";
    }

    @Override
    public boolean isOptional() {
        return true;
    }

    @Override
    public void configure(ServiceNode node) {
        if (!node.config().settings().text(QueryPort.LISTENER).orElse("off").equals("off")) configurePostgres(node);
        node.router()
                .addLazily(
                        List.of("/v1/sql", "/_sql"),
                        () -> Stream.concat(SqlRoutes.routes(() -> guardedQueries()).stream(), copies.routes().stream())
                                .toList());
        copies.configure(node);
        node.metrics().register(families -> QueryMetrics.collect(families, queries.ifBuilt(), processes.ifBuilt()));
    }

    @Override
    public void install(ServiceCluster context) {
        cluster = context;
        context.node().lifecycle().onStop(processes);
        context.node().lifecycle().onStop(queries);
        guard().onDisabled(queries::close);
        guard().onDisabled(processes::close);
        Extensions.serve(context, Tags.SQL, () -> new SqlService(guardedQueries()));
        Extensions.serve(context, Tags.TIME_LIMITS, () -> new TimeLimitService(context));
        Extensions.serve(context, Tags.QUERY_CUT, () -> new CutService(context));
        Extensions.servePeers(context.apis(), Tags.PEER_QUERY_CUT, request -> new CutPeers(context).respond(request));
        QueryHolds holds = new QueryHolds(context, queries);
        context.replicas().addHoldSource(holds);
        Extensions.servePeers(context.apis(), Tags.PEER_QUERY_HOLDS, holds::respondToPeer);
        context.node()
                .defaults()
                .add(
                        EngineProcesses.THREADS,
                        () -> EngineProcesses.defaultThreads(
                                context.memory().children().budget().queryBytes()));
        copies.install(context);
    }

    @Override
    public void start(ServingNode serving) throws IOException {
        // Registered again, so that queries end before the replicas close.
        serving.node().lifecycle().onStop(queries);
        // Before the copies, so that the port can tell its clients if they fail.
        if (postgres != null)
            serving.node().lifecycle().onStop(postgres.open(serving.cluster().security(), guardedQueries(), guard()));
        copies.start(serving);
    }

    private void configurePostgres(ServiceNode node) {
        Optional<QueryPort> port;
        try {
            port = ServiceLoader.load(QueryPort.class, QueryPort.class.getClassLoader())
                    .findFirst();
        } catch (ServiceConfigurationError | LinkageError failure) {
            String problem = NO_POSTGRES + " Cause: " + Causes.describe(failure);
            node.health().add(() -> List.of(problem));
            return;
        }
        if (port.isPresent()) postgres = port.get().configure(node.config());
        else node.health().add(() -> List.of(NO_POSTGRES));
    }

    private SqlQueries guardedQueries() {
        return new GuardedQueries(queries, guard());
    }

    FeatureGuard guard() {
        return cluster().node().guard();
    }

    private ServiceCluster cluster() {
        ServiceCluster installed = cluster;
        if (installed == null) throw new HttpError(503, "this node is still starting");
        return installed;
    }
}
