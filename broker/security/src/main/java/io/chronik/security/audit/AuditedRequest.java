package io.chronik.security.audit;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.server.authorization.ChangeReader;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An administrative request whose changes are written to the audit log before the client gets its response, with or
/// without authorization.
public final class AuditedRequest extends DelegatingRequest {
    private static final Logger LOG = LoggerFactory.getLogger(AuditedRequest.class);

    private final ChangeReader reader;
    private final AuditLog audit;
    private final AuditLog.Origin origin;
    private final ClusterImage before;

    /// `before` is the metadata at the time of the request, which still has the topics that it deletes.
    public AuditedRequest(ClientRequest request, ChangeReader reader, AuditLog audit, ClusterImage before) {
        super(request);
        this.reader = reader;
        this.audit = audit;
        this.origin = AuditLog.Origin.of(request);
        this.before = before;
    }

    @Override
    public void reply(AbstractResponse response) {
        audit.add(origin, changes(() -> response), request.guarded(() -> request.reply(response)));
    }

    @Override
    public void fail(Throwable failure) {
        List<AdminChange> changes = AdminChange.isUncertain(Errors.forException(failure))
                ? changes(() -> body().getErrorResponse(failure))
                : List.of();
        audit.add(origin, changes, request.guarded(() -> request.fail(failure)));
    }

    /// A mistake here must not keep the response from the client: the change has been made.
    private List<AdminChange> changes(Supplier<AbstractResponse> response) {
        try {
            return reader.read(body().data(), response.get().data(), before);
        } catch (RuntimeException e) {
            LOG.atError()
                    .setCause(e)
                    .addKeyValue("who", origin.principal())
                    .addKeyValue("api", origin.api())
                    .log("the changes of a request could not be written to the audit log");
            return List.of();
        }
    }
}
