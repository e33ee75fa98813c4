package io.chronik.server.impersonation;

import io.chronik.server.net.ClientConnection;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.net.ConnectionAuthenticator;
import io.chronik.server.net.ConnectionControl;
import io.chronik.server.net.DelegatingRequest;
import io.chronik.server.net.RequestHandler;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/// Stands before the internal listener: a connection whose first request is a [Impersonation]'s gets what clients get,
/// all
/// others what nodes get.
public final class ImpersonationDispatcher implements ConnectionAuthenticator {
    private record Served(ConnectionAuthenticator limits, RequestHandler visitors, RequestHandler nodes) {}

    private volatile @Nullable Served served;

    /// From now on. `visitors` stand under rights, and here under `limits`; `nodes` under neither.
    public void serve(ConnectionAuthenticator limits, RequestHandler visitors, RequestHandler nodes) {
        served = new Served(limits, visitors, nodes);
    }

    @Override
    public RequestHandler wrap(ConnectionControl connection, RequestHandler requests) {
        return new Sorting(connection, requests);
    }

    private final class Sorting implements RequestHandler {
        private final ConnectionControl connection;
        private RequestHandler handler;
        private boolean isSorted;
        private @Nullable ImpersonatedConnection ofDeputy;

        Sorting(ConnectionControl connection, RequestHandler handler) {
            this.connection = connection;
            this.handler = handler;
        }

        @Override
        public boolean serves(ApiKeys api, short version) {
            return handler.serves(api, version);
        }

        @Override
        public void handle(ClientRequest request) {
            if (!isSorted) isSorted = sort(request);
            if (!isSorted) request.close("this node is starting");
            else handler.handle(ofDeputy == null ? request : as(ofDeputy, request));
        }

        private boolean sort(ClientRequest first) {
            Impersonation deputy = Impersonation.of(first.header().clientId()).orElse(null);
            if (deputy == null) return true;
            Served now = served;
            if (now == null) return false;
            ofDeputy = new ImpersonatedConnection(first.connection(), deputy);
            handler = deputy.isOfNode() ? now.nodes : now.limits.wrap(connection, now.visitors);
            return true;
        }
    }

    private static ClientRequest as(ImpersonatedConnection connection, ClientRequest asked) {
        RequestHeader header = new RequestHeader(
                asked.header()
                        .data()
                        .duplicate()
                        .setClientId(connection.deputy().client()),
                asked.header().headerVersion());
        return new DelegatingRequest(asked) {
            @Override
            public RequestHeader header() {
                return header;
            }

            @Override
            public ClientConnection connection() {
                return connection;
            }
        };
    }
}
