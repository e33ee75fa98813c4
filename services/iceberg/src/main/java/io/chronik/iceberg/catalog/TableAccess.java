package io.chronik.iceberg.catalog;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.BoundSubjects;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.client.Impersonation;
import io.chronik.base.SubjectAcls;
import io.chronik.http.Call;
import io.chronik.iceberg.state.TableState;
import io.chronik.protocol.Failure;
import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;

/// What the sender of one request may see of the tables. The node decodes records as itself, so a table's columns have
/// the field names of any schema that a record uses.
public record TableAccess(ServiceCluster cluster, Call call) {
    private static final Permission READ_SUBJECT = Permission.ofCluster(AclOperation.READ);
    private static final String CLIENT_ID = "chronik-iceberg";

    public ClientPermissions permissions() {
        return cluster.security()
                .permissionsOf(
                        Caller.ofHttp(call.principal(), call.request().client().address()));
    }

    /// Describes a subject on which the sender needs READ to see the columns, and lacks it. Blocks.
    ///
    /// @throws Failure if the registry does not respond
    Optional<String> forbiddenSubject(TableState table) {
        ClientPermissions permissions = permissions();
        if (permissions.readsAllSchemas()) return Optional.empty();
        for (String subject : table.decoding().subjects()) {
            if (!permissions.authorize(READ_SUBJECT.on(SubjectAcls.resourceName(subject))))
                return Optional.of("the subject " + subject);
        }
        List<SchemaId> ids = table.decoding().schemaIds();
        if (ids.isEmpty()) return Optional.empty();
        var sender = new Impersonation(call.principal(), call.request().client().address(), CLIENT_ID);
        try (var connection = new RegistryConnection(cluster.client().clientProperties(sender))) {
            var subjects = new BoundSubjects(
                    new RegistryClient(connection::send), table.source().topic());
            return ids.stream()
                    .filter(id -> isForbidden(subjects, id))
                    .findFirst()
                    .map(id -> "the subject of the schema with " + id);
        }
    }

    /// A schema that was deleted permanently has no subject whose ACLs could apply.
    private static boolean isForbidden(BoundSubjects subjects, SchemaId id) {
        try {
            var _ = subjects.source(RecordPart.VALUE, id);
            return false;
        } catch (Failure e) {
            if (RegistryError.hasStatus(e, 403)) return true;
            if (RegistryError.hasStatus(e, 404)) return false;
            throw e;
        }
    }
}
