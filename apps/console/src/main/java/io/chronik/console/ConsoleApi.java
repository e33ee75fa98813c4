package io.chronik.console;

import io.chronik.admin.redrive.PausedRedrives;
import io.chronik.console.api.BalancingRoutes;
import io.chronik.console.api.ClientRoutes;
import io.chronik.console.api.ClusterRoutes;
import io.chronik.console.api.DiskRoutes;
import io.chronik.console.api.GroupListRoutes;
import io.chronik.console.api.GroupRoutes;
import io.chronik.console.api.IdentityRoutes;
import io.chronik.console.api.LinkRoutes;
import io.chronik.console.api.NodeSettingRoutes;
import io.chronik.console.api.QuotaRoutes;
import io.chronik.console.api.RedriveRoutes;
import io.chronik.console.api.ScrubRoutes;
import io.chronik.console.api.SecurityRoutes;
import io.chronik.console.api.ShareGroupRoutes;
import io.chronik.console.api.StorageRoutes;
import io.chronik.console.api.StreamsRoutes;
import io.chronik.console.api.TopicListRoutes;
import io.chronik.console.api.TopicRoutes;
import io.chronik.console.api.TransactionRoutes;
import io.chronik.console.api.TrashRoutes;
import io.chronik.console.client.ClientPool;
import io.chronik.console.records.RecordRoutes;
import io.chronik.console.schemas.RegistryConfigRoutes;
import io.chronik.console.schemas.SchemaUsageRoutes;
import io.chronik.console.schemas.SubjectRoutes;
import io.chronik.console.schemas.VersionRoutes;
import io.chronik.console.usage.Rates;
import io.chronik.http.Route;
import io.chronik.http.Router;
import io.chronik.server.feature.ServingContext;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Assembles the console's routes under `/v1`. Loaded by the first request for one of them.
final class ConsoleApi {
    private ConsoleApi() {}

    /// Only handlers call `node`, because the routes may be built while the node is still starting.
    static List<Route> routes(Router router, Supplier<ServingContext> node) {
        ClientPool clients =
                new ClientPool(user -> node.get().cluster().client().clientProperties(user));
        Rates rates = new Rates();
        return Stream.of(
                        new ClusterRoutes(clients, node).routes(),
                        new BalancingRoutes(clients).routes(),
                        new DiskRoutes(clients).routes(),
                        new ScrubRoutes(clients).routes(),
                        new NodeSettingRoutes(clients, node).routes(),
                        new QuotaRoutes(clients).routes(),
                        new TopicListRoutes(clients, node, rates).routes(),
                        new TopicRoutes(clients).routes(),
                        new TrashRoutes(clients).routes(),
                        new StorageRoutes(clients).routes(),
                        new RecordRoutes(
                                        clients,
                                        router.buffers(),
                                        () -> node.get().node().metrics().producedBytes())
                                .routes(),
                        new GroupListRoutes(clients, rates).routes(),
                        new GroupRoutes(clients, rates).routes(),
                        new ShareGroupRoutes(clients).routes(),
                        new RedriveRoutes(clients, new PausedRedrives()).routes(),
                        new StreamsRoutes(clients).routes(),
                        new SubjectRoutes(clients).routes(),
                        new VersionRoutes(clients).routes(),
                        new SchemaUsageRoutes(clients).routes(),
                        new RegistryConfigRoutes(clients).routes(),
                        new ClientRoutes(clients).routes(),
                        new TransactionRoutes(clients).routes(),
                        new LinkRoutes(clients).routes(),
                        new SecurityRoutes(clients).routes(),
                        new IdentityRoutes(clients).routes())
                .flatMap(List::stream)
                .toList();
    }
}
