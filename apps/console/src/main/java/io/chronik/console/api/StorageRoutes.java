package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;

import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.restore.RestoreReport;
import io.chronik.admin.restore.RestoreRequest;
import io.chronik.admin.storage.StorageStatus;
import io.chronik.admin.storage.StorageStatusRequest;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Route;
import io.chronik.protocol.Failure;
import io.chronik.protocol.holds.HoldsRequest;
import io.chronik.protocol.holds.TopicHolds;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.InvalidRequestException;

/// The object store: tiered topics, the backup, and the report of a restore. Also the holds on a topic.
public record StorageRoutes(ClientPool clients) {
    /// `backup` is absent if the cluster is not backed up.
    private record BackupView(Optional<BackupStatus> backup) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/storage", READ, "Returns the state of the object store, and what each topic has in it.")
                        .json(StorageStatus.class, call -> status(call, Optional.empty())),
                Route.get("/v1/storage/backup", READ, "Returns the recovery point of the backup.")
                        .json(BackupView.class, this::backup),
                Route.get("/v1/storage/restores", READ, "Reports what was restored from backups.")
                        .json(
                                RestoreReport.class,
                                call -> clients.send(
                                        call,
                                        RestoreRequest.extension(),
                                        new RestoreRequest.DescribeRestore(Optional.empty()))),
                Route.get(
                                "/v1/topics/{topic}/holds",
                                READ,
                                "Returns what keeps the topic's records from being deleted.")
                        .with(TopicRoutes.TOPIC)
                        .json(
                                TopicHolds.class,
                                call -> clients.send(
                                        call,
                                        HoldsRequest.extension(),
                                        new HoldsRequest(TopicRoutes.named(clients.admin(call), call)
                                                .name()))),
                Route.get(
                                "/v1/topics/{topic}/storage",
                                READ,
                                "Returns what each partition has on disk and in the store.")
                        .with(TopicRoutes.TOPIC)
                        .json(
                                StorageStatus.class,
                                call -> status(
                                        call,
                                        Optional.of(TopicRoutes.named(clients.admin(call), call)
                                                .name()))));
    }

    private BackupView backup(Call call) {
        try {
            return new BackupView(
                    Optional.of(clients.send(call, BackupRequest.extension(), new BackupRequest.DescribeBackup())));
        } catch (Failure failure) {
            if (failure.getCause() instanceof InvalidRequestException) return new BackupView(Optional.empty());
            throw failure;
        }
    }

    private StorageStatus status(Call call, Optional<String> topic) {
        return clients.send(call, StorageStatusRequest.extension(), new StorageStatusRequest(topic));
    }
}
