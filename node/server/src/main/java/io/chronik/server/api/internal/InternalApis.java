package io.chronik.server.api.internal;

import io.chronik.net.ClientRequest;
import io.chronik.net.RequestHandler;
import io.chronik.partitions.api.Apis;
import org.apache.kafka.common.protocol.ApiKeys;

/// The dispatch table of the internal listener, which is replaced during startup. The listener is bound before the
/// node has joined a cluster, because other nodes use it to discover whether a cluster exists.
public final class InternalApis implements RequestHandler {
    private volatile Apis apis;

    /// `starting` handles requests until [#serve] is called.
    public InternalApis(Apis starting) {
        this.apis = starting;
    }

    /// Sends later requests to `started`. Connections stay open.
    public void serve(Apis started) {
        apis = started;
    }

    @Override
    public boolean serves(ApiKeys api, short version) {
        return apis.serves(api, version);
    }

    /// A follower's newer fetch must reach the leader while the earlier one waits.
    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public void handle(ClientRequest request) {
        apis.handle(request);
    }
}
