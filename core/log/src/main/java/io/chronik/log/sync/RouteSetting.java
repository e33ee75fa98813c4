package io.chronik.log.sync;

import io.chronik.log.config.SyncRoute;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The route that the operator has fixed for the group commits of one data directory, if any, and the report of what
/// they take. Used on the syncer thread.
public final class RouteSetting {
    private static final Logger LOG = LoggerFactory.getLogger(RouteSetting.class);

    private final Consumer<SyncRoute> onTaken;
    private volatile @Nullable SyncRoute fixed;
    private boolean hasWarned;

    public RouteSetting(Consumer<SyncRoute> onTaken) {
        this.onTaken = onTaken;
    }

    /// Null lets the syncer choose. Call it before the first group commit, on any thread.
    public void fix(@Nullable SyncRoute route) {
        fixed = route;
    }

    boolean isAdaptive() {
        return fixed == null;
    }

    boolean is(SyncRoute route) {
        return fixed == route;
    }

    void onTaken(SyncRoute route) {
        onTaken.accept(route);
    }

    /// Warns once if `route` is the fixed one.
    void onImpossible(SyncRoute route, String needs, SyncRoute instead) {
        if (!is(route) || hasWarned) return;
        hasWarned = true;
        LOG.atWarn()
                .addKeyValue("route", route.label())
                .addKeyValue("needs", needs)
                .addKeyValue("instead", instead.label())
                .log("chronik.commit.route is not possible on this node; group commits take another route");
    }
}
