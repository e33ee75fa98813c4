package io.chronik.tiers.collect;

import io.chronik.admin.storage.OwnerRequest;
import io.chronik.admin.storage.StoreOwner;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.objectstore.ObjectStore;
import io.chronik.protocol.extension.Extension;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.tiers.owner.OwnerMarker;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownServerException;

/// Serves [OwnerRequest]s on whichever node receives them. Stateless.
///
/// @param ownership empty if the node has no store
public record OwnerService(
        MetadataService metadata, Optional<StoreOwnership> ownership, Supplier<CompletableFuture<?>> takeOver)
        implements ExtensionService<OwnerRequest, StoreOwner> {
    @Override
    public Extension<OwnerRequest, StoreOwner> extension() {
        return OwnerRequest.EXTENSION;
    }

    @Override
    public void authorize(OwnerRequest request, ClientPermissions permissions) {
        AclOperation operation =
                request instanceof OwnerRequest.DescribeOwner ? AclOperation.DESCRIBE : AclOperation.ALTER;
        ExtensionService.require(permissions, Permission.ofCluster(operation).onCluster());
    }

    @Override
    public StoreOwner handle(OwnerRequest request, ClientPermissions permissions) {
        StoreOwnership owner = ownership.orElseThrow(() -> new InvalidConfigurationException(
                "The node has no object store. Set chronik.storage.url on all nodes."));
        try {
            switch (request) {
                case OwnerRequest.DescribeOwner() -> {}
                case OwnerRequest.ClaimStore() -> takeOver.get().join();
                case OwnerRequest.RemovePin(String clusterId) -> removePin(owner, clusterId);
            }
            List<StoreOwner.PinnedBy> pins = Pin.list(owner.store()).join().stream()
                    .map(pin -> new StoreOwner.PinnedBy(pin.clusterId(), pin.objects()))
                    .toList();
            return new StoreOwner(
                    owner.store().url(),
                    metadata.clusterId(),
                    OwnerMarker.owners(owner.store()).join(),
                    pins);
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof ApiException rejected) throw rejected;
            if (failed.getCause() instanceof ClaimProtocol.NotOwner)
                throw new InvalidRequestException(Steps.describe(failed));
            // The request may have taken effect, and this error has it audited.
            throw new UnknownServerException(Steps.describe(failed));
        }
    }

    @Override
    public List<AdminChange> changes(OwnerRequest request, short errorCode) {
        String url = ownership.map(owner -> owner.store().url()).orElse("");
        return switch (request) {
            case OwnerRequest.DescribeOwner() -> List.of();
            case OwnerRequest.ClaimStore() ->
                List.of(AdminChange.of("object store claimed", errorCode).with("url", url));
            case OwnerRequest.RemovePin(String clusterId) ->
                List.of(AdminChange.of("object store pin removed", errorCode)
                        .with("url", url)
                        .with("clusterId", clusterId));
        };
    }

    private static void removePin(StoreOwnership owner, String clusterId) {
        ObjectStore store = owner.store();
        if (Pin.list(store).join().stream().noneMatch(pin -> pin.clusterId().equals(clusterId))) {
            throw new InvalidRequestException("The store " + store.url() + " has no pin of the cluster " + clusterId
                    + ". List the pins with `chronik storage pins`.");
        }
        owner.claims().confirm().join();
        store.delete(Pin.key(clusterId)).join();
    }
}
