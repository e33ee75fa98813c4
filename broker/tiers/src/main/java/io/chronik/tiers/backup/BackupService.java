package io.chronik.tiers.backup;

import io.chronik.admin.backup.BackupRequest;
import io.chronik.admin.backup.BackupStatus;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;

/// Serves the clients' requests about the backup. The status requires Describe on the cluster, and starting a backup
/// requires Alter.
///
/// @param backup empty if this node has no store
public record BackupService(Optional<NodeBackup> backup) implements ExtensionService<BackupRequest, BackupStatus> {
    @Override
    public Extension<BackupRequest, BackupStatus> extension() {
        return BackupRequest.extension();
    }

    @Override
    public void authorize(BackupRequest request, ClientPermissions permissions) {
        AclOperation operation =
                request instanceof BackupRequest.StartBackup ? AclOperation.ALTER : AclOperation.DESCRIBE;
        ExtensionService.require(permissions, Permission.ofCluster(operation).onCluster());
    }

    @Override
    public BackupStatus handle(BackupRequest request, ClientPermissions permissions) {
        NodeBackup node = backup.orElseThrow(BackupService::switchedOff);
        if (request instanceof BackupRequest.StartBackup) node.checkObjects();
        return node.submit(request);
    }

    @Override
    public List<AdminChange> changes(BackupRequest request, short errorCode) {
        return request instanceof BackupRequest.StartBackup(boolean replace)
                ? List.of(AdminChange.of("backup started", errorCode).with("replace", replace))
                : List.of();
    }

    static InvalidRequestException switchedOff() {
        return new InvalidRequestException(
                "Backup is switched off. Set chronik.storage.url and " + BackupSettings.ENABLE + "=true on all nodes.");
    }
}
