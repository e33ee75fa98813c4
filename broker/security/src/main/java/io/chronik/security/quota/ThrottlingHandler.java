package io.chronik.security.quota;

import io.chronik.metadata.security.QuotaKind;
import io.chronik.net.ClientRequest;
import io.chronik.net.ConnectionControl;
import io.chronik.net.DelegatingHandler;
import io.chronik.net.RequestHandler;
import io.chronik.quorum.quota.QuotaTable;
import io.chronik.quorum.quota.QuotaTable.Quota;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// Applies the client quotas to the requests of one connection. Runs on the connection's event loop.
final class ThrottlingHandler extends DelegatingHandler {
    private final ClientQuotas clientQuotas;
    private final ConnectionControl connection;

    /// The time until which share fetches on this connection acquire nothing.
    private final AtomicLong throttledUntilNs;

    private Quotas cached = new Quotas(QuotaTable.EMPTY, KafkaPrincipal.ANONYMOUS, "", null, null, null);

    /// The quotas that apply to a client, cached until the table, the principal or the client id changes.
    record Quotas(
            QuotaTable table,
            KafkaPrincipal principal,
            String client,
            @Nullable Quota produce,
            @Nullable Quota fetch,
            @Nullable Quota time) {
        static Quotas of(QuotaTable table, KafkaPrincipal principal, String client) {

            return new Quotas(
                    table,
                    principal,
                    client,
                    table.find(QuotaKind.PRODUCE, principal, client),
                    table.find(QuotaKind.FETCH, principal, client),
                    table.find(QuotaKind.REQUEST, principal, client));
        }
    }

    ThrottlingHandler(ClientQuotas clientQuotas, ConnectionControl connection, RequestHandler requests) {
        super(requests);
        this.clientQuotas = clientQuotas;
        this.connection = connection;
        this.throttledUntilNs = new AtomicLong(clientQuotas.nowNs());
    }

    @Override
    public void handle(ClientRequest request) {
        if (clientQuotas.table() == QuotaTable.EMPTY) {
            requests.handle(request);
            return;
        }
        Quotas quotas = quotas(request);
        MeteredRequest metered = new MeteredRequest(request, connection, clientQuotas, quotas, throttledUntilNs);
        if (quotas.fetch() != null) bound(request.body().data(), quotas.fetch());
        requests.handle(metered);
        metered.onHandled();
    }

    private Quotas quotas(ClientRequest request) {
        QuotaTable table = clientQuotas.table();
        KafkaPrincipal principal = request.connection().principal();
        String clientId = request.header().clientId();
        String client = clientId == null ? "" : clientId;
        if (cached.table() != table
                || !cached.client().equals(client)
                || !cached.principal().equals(principal)) {
            Quotas before = cached;
            cached = Quotas.of(table, principal, client);
            if (before.table() != table && !Objects.equals(before.fetch(), cached.fetch()))
                throttledUntilNs.set(clientQuotas.nowNs());
        }
        return cached;
    }

    /// Caps the size of a fetch at the burst. Otherwise one large response could throttle a client beyond its
    /// timeouts.
    private void bound(ApiMessage request, Quota quota) {
        int burstBytes = (int) Math.min(Integer.MAX_VALUE, Math.max(1, clientQuotas.burst(quota)));
        if (request instanceof FetchRequestData fetch) fetch.setMaxBytes(Math.min(fetch.maxBytes(), burstBytes));
        if (request instanceof ShareFetchRequestData fetch) fetch.setMaxBytes(Math.min(fetch.maxBytes(), burstBytes));
    }
}
