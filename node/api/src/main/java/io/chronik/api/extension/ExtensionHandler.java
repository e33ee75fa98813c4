package io.chronik.api.extension;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.ClientSecurity;
import io.chronik.api.request.ApiHandler;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Takes a client's request through an [ExtensionService]: it is decoded, authorized, handled and audited.
/// Thread-safe.
final class ExtensionHandler<Q, A> implements ApiHandler {
    /// Checked before the request is authorized, so it bounds what any client can make the node allocate.
    private static final int MAX_REQUEST_BYTES = 1 << 20;

    private static final int MAX_CONCURRENT = 64;

    private final SenderService<Q, A> service;
    private final ClientSecurity security;
    private final FeatureGuard guard;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

    ExtensionHandler(SenderService<Q, A> service, ClientSecurity security, FeatureGuard guard) {
        this.service = service;
        this.security = security;
        this.guard = guard;
    }

    /// Blocks, so call it on a virtual thread.
    @Override
    public void handle(ClientRequest request) {
        DescribeClusterResponseData response;
        try {
            response = admit(request);
        } catch (RuntimeException failure) {
            response = errorOf(failure);
        }
        request.reply(new DescribeClusterResponse(response));
    }

    private DescribeClusterResponseData admit(ClientRequest request) {
        String feature = service.extension().feature();
        if (request.bytes() > MAX_REQUEST_BYTES) {
            throw new InvalidRequestException("The request for " + feature + " is too large: the limit is "
                    + (MAX_REQUEST_BYTES >> 20) + " MiB.");
        }
        if (!slots.tryAcquire()) {
            throw new TimeoutException("This node is busy: it serves at most " + MAX_CONCURRENT + " requests for "
                    + feature + " at a time. Try again.");
        }
        try {
            var carrier = (DescribeClusterRequestData) request.body().data();
            return respond(ExtensionErrors.requestIn(service.extension(), carrier), request);
        } finally {
            slots.release();
        }
    }

    private DescribeClusterResponseData respond(Q request, ClientRequest carrier) {
        Caller caller = Caller.of(carrier).withApi(request.getClass().getSimpleName());
        ClientPermissions permissions = security.permissionsOf(caller);
        service.authorize(request, permissions);
        A response;
        try {
            response = service.handle(request, new Sender(caller, permissions, carrier.connection()));
        } catch (RuntimeException failure) {
            DescribeClusterResponseData error = errorOf(failure);
            if (AdminChange.isUncertain(Errors.forCode(error.errorCode())))
                audit(caller, service.changes(request, error.errorCode()));
            return error;
        }
        audit(caller, service.changes(request, response));
        return service.extension().response(response);
    }

    private DescribeClusterResponseData errorOf(RuntimeException failure) {
        boolean isForGuard = guard.isOptional() && !(ErrorResponses.causeOf(failure) instanceof ApiException);
        return ExtensionErrors.responseOf(isForGuard ? guard.onRequestFailed(failure) : failure);
    }

    private void audit(Caller caller, List<AdminChange> changes) {
        for (AdminChange change : changes) security.audit(caller, change).join();
    }
}
