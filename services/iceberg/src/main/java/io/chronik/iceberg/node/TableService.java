package io.chronik.iceberg.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.child.ChildEnded;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.iceberg.call.Job;
import io.chronik.iceberg.message.IcebergRequest;
import io.chronik.iceberg.message.IcebergTables;
import io.chronik.iceberg.message.TableStatus;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.Extension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.resource.ResourceType;

/// Describes, resumes, purges and drops tables for clients. A table's committer does the work.
public record TableService(ServiceCluster cluster, NodeTables tables)
        implements ExtensionService<IcebergRequest, IcebergTables> {
    private static final Permission DESCRIBE = Permission.of(ResourceType.TOPIC, AclOperation.DESCRIBE);
    private static final Permission DELETE = Permission.of(ResourceType.TOPIC, AclOperation.DELETE);
    private static final int STATUS_TIMEOUT_MS = 4_000;
    private static final Extension<IcebergRequest, IcebergTables> PEER =
            new Extension<>(Tags.PEER_ICEBERG, "Iceberg tables", IcebergRequest.class, IcebergTables.class);
    private static final PeerCall<IcebergRequest, IcebergTables> STATUS =
            new PeerCall<>(PEER, PeerNetwork.Purpose.ICEBERG, STATUS_TIMEOUT_MS);
    private static final PeerCall<IcebergRequest, IcebergTables> CHANGE =
            new PeerCall<>(PEER, PeerNetwork.Purpose.ICEBERG, IcebergRequest.CHANGE_TIMEOUT_MS, 2);

    @Override
    public Extension<IcebergRequest, IcebergTables> extension() {
        return IcebergRequest.EXTENSION;
    }

    @Override
    public void authorize(IcebergRequest request, ClientPermissions permissions) {
        // The usual denial would reveal the topic's name.
        if (request instanceof IcebergRequest.Change change
                && !permissions.authorize(
                        DELETE.on(head(change.table()).map(Head::topic).orElse(change.table()))))
            throw new TopicAuthorizationException(permissions.principal() + " is not authorized: the table "
                    + change.table() + " needs DELETE on its topic.");
    }

    @Override
    public IcebergTables handle(IcebergRequest request, ClientPermissions permissions) {
        return switch (request) {
            case IcebergRequest.DescribeTables(Optional<String> name) -> describe(name, permissions);
            case IcebergRequest.PreviewDrop preview -> handleHere(preview);
            case IcebergRequest.Change change -> {
                int nodeId = EnabledTopic.of(cluster.metadata().image(), tables.topicIdOf(sourceOf(change)))
                        .map(EnabledTopic::nodeId)
                        .filter(id -> id >= 0)
                        .orElse(cluster.nodeId());
                IcebergTables result =
                        CHANGE.send(cluster, nodeId, change, this::handleHere).join();
                yield change instanceof IcebergRequest.PurgeRows
                        ? new IcebergTables(
                                describe(Optional.of(change.table()), permissions)
                                        .tables(),
                                result.warnings())
                        : result;
            }
        };
    }

    public void respondToPeer(ClientRequest request) {
        STATUS.respond(request, this::handleHere);
    }

    private IcebergTables handleHere(IcebergRequest request) {
        if (!(request instanceof IcebergRequest.Change change)) {
            var asked = tables.tasks().stream()
                    .map(task -> CompletableFuture.supplyAsync(task::currentStatus, Thread::startVirtualThread))
                    .toList();
            return new IcebergTables(asked.stream().map(CompletableFuture::join).toList(), List.of());
        }
        TableState.Source source = sourceOf(change);
        List<String> warnings = new ArrayList<>();
        try {
            switch (change) {
                case IcebergRequest.PreviewDrop _ -> {
                    return new IcebergTables(List.of(), dropWarnings(change.table()));
                }
                case IcebergRequest.ResumeTable resume -> {
                    TableVersion version =
                            head(change.table()).flatMap(Head::version).orElseThrow(() -> noTable(change.table()));
                    return new IcebergTables(List.of(), tables.resume(resume, version.state()));
                }
                case IcebergRequest.PurgeRows purge -> {
                    if (!tables.catchUp(change.table(), source))
                        warnings.add(
                                "The table is behind its topic, and may still get such rows. Purge it again later.");
                    warnings.addAll(tables.committerOf(source)
                            .purge(change.table(), source, new Job.Purge(purge.beforeMs(), purge.key())));
                }
                case IcebergRequest.DropTable drop ->
                    tables.committerOf(source).drop(change.table(), source, drop.isForced());
            }
        } catch (Failure | TableStopped | ChildEnded e) {
            throw new UnknownServerException(
                    "The change of the table " + change.table() + " is not complete: " + e.getMessage());
        }
        tables.deleteKeys(source.topicId().toString());
        return new IcebergTables(List.of(), warnings);
    }

    private List<String> dropWarnings(String table) {
        return head(table).flatMap(Head::version).stream()
                .filter(version -> version.rows() > 0 && !tables.canBeRebuilt(version.state()))
                .map(
                        _ -> "The table " + table
                                + " may be the only copy of some rows, because records of its topic were deleted, compacted or lost, or cannot be checked.")
                .toList();
    }

    /// A drop can be repeated, to delete the files that it has left.
    private TableState.Source sourceOf(IcebergRequest.Change change) {
        return head(change.table())
                .filter(head -> head.version().isPresent() || change instanceof IcebergRequest.DropTable)
                .orElseThrow(() -> noTable(change.table()))
                .source();
    }

    private Optional<Head> head(String table) {
        try {
            return tables.catalog().flatMap(catalog -> catalog.head(table));
        } catch (Failure | TableStopped e) {
            throw new KafkaStorageException("Cannot read the table " + table + ": " + e.getMessage());
        }
    }

    private IcebergTables describe(Optional<String> name, ClientPermissions permissions) {
        List<String> warnings = new CopyOnWriteArrayList<>();
        var listing = CompletableFuture.supplyAsync(
                        () -> tables.catalog()
                                .map(catalog -> catalog.heads(
                                        _ -> warnings.add("The catalog has a table that cannot be read.")))
                                .orElseGet(TreeMap::new),
                        Thread::startVirtualThread)
                .orTimeout(STATUS_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        List<EnabledTopic> enabled = EnabledTopic.all(cluster.metadata().image());
        Map<Integer, IcebergTables> reported = STATUS.sendToEach(
                        cluster,
                        enabled.stream()
                                .map(EnabledTopic::nodeId)
                                .filter(id -> id >= 0)
                                .toList(),
                        new IcebergRequest.DescribeTables(Optional.empty()),
                        this::handleHere)
                .byNode();
        Map<String, Head> stored = listing.exceptionally(_ -> {
                    warnings.add("The object store cannot be listed, so disabled tables are missing.");
                    return new TreeMap<>();
                })
                .join();
        List<TableStatus> visible = TableReports.all(enabled, reported, stored).stream()
                .filter(status -> permissions.isAllowed(DESCRIBE.on(status.topic()))
                        && name.map(wanted -> wanted.equals(status.table()) || wanted.equals(status.topic()))
                                .orElse(true))
                .toList();
        if (name.isPresent() && visible.isEmpty() && warnings.isEmpty()) throw noTable(name.get());
        return new IcebergTables(visible, List.copyOf(warnings));
    }

    private static ResourceNotFoundException noTable(String name) {
        return new ResourceNotFoundException(
                "There is no Iceberg table " + name + ". A topic gets one with " + TableSettings.ENABLE + "=true.");
    }

    /// The key of a purge is what the user wants erased, so it is not logged.
    @Override
    public List<AdminChange> changes(IcebergRequest request, short errorCode) {
        return switch (request) {
            case IcebergRequest.DescribeTables _, IcebergRequest.PreviewDrop _ -> List.of();
            case IcebergRequest.ResumeTable resume ->
                resume.isDryRun()
                        ? List.of()
                        : List.of(AdminChange.of("Iceberg table resumed", errorCode)
                                .with("table", resume.table())
                                .with("offsets", resume.offsets().toString()));
            case IcebergRequest.PurgeRows purge ->
                List.of(AdminChange.of("Iceberg rows purged", errorCode)
                        .with("table", purge.table())
                        .with("beforeMs", purge.beforeMs().orElse(null))
                        .with("byKey", purge.key().isPresent()));
            case IcebergRequest.DropTable drop ->
                List.of(AdminChange.of("Iceberg table dropped", errorCode).with("table", drop.table()));
        };
    }
}
