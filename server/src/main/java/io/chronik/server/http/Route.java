package io.chronik.server.http;

import io.chronik.server.http.HttpServer.Page;

/// A page, and who is answered: everybody who reaches the port, or only who asks under a name that no web page can take
/// (see [HostCheck]). `restricted`: and only who has the right ([MonitoringAuthorizer]).
public record Route(Page page, boolean guarded, boolean restricted) {
    /// For probes and scrapers, which come by whatever name this machine has.
    public static Route open(Page page) {
        return new Route(page, false, false);
    }

    /// For what a browser must not be made to read or to do by a page from elsewhere.
    public static Route guarded(Page page) {
        return new Route(page, true, false);
    }

    /// Tells of the cluster.
    public Route forWhoMay() {
        return new Route(page, guarded, true);
    }
}
