package io.chronik.iceberg.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.host.config.NodeSettings;
import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.TableSettings;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreOpener;
import io.chronik.objectstore.StoreUrl;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/// Chooses the store of the tables. A separate one belongs to whichever cluster owns the *home* store, that of
/// `chronik.storage.url`, so a restore takes over both or neither. Thread-safe. Methods block, and throw a `Failure`.
///
///     iceberg/owners/HASH    in a separate store, the URL of its home
///     iceberg/stores/HASH    in the home, the URL of each separate store that it has had
public final class TableStores {
    public static final String URL = "chronik.iceberg.storage.url";

    private static final String OWNERS = "iceberg/owners/";
    private static final String STORES = "iceberg/stores/";
    private static final String CLUSTER_OWNERS = "owners/";
    private static final long CHECK_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final NodeStore home;
    private final StoreOpener opener;
    private final Optional<String> url;
    private volatile long checkedNs = System.nanoTime() - CHECK_INTERVAL_NS;

    /// @param url normalized; empty for the home
    public TableStores(NodeStore home, StoreOpener opener, Optional<String> url) {
        this.home = home;
        this.opener = opener;
        this.url = url;
    }

    /// @throws IllegalArgumentException if it is invalid
    public static Optional<String> urlIn(NodeSettings settings) {
        return settings.text(URL)
                .filter(text -> !text.isBlank())
                .map(text -> StoreUrl.parse(text).toString());
    }

    public static void check(NodeSettings settings, List<String> problems) {
        try {
            if (urlIn(settings).isPresent()
                    && settings.text("chronik.storage.url").orElse("").isBlank())
                problems.add(URL + " needs chronik.storage.url, whose owner also owns the tables");
        } catch (IllegalArgumentException e) {
            problems.add(URL + " is invalid. " + e.getMessage());
        }
    }

    /// Does not block.
    public StoreCatalog catalog() {
        return new StoreCatalog(new NodeStore(() -> home.claimed()
                .get()
                .map(own -> url.filter(other -> !other.equals(own.url()))
                        .map(this::owned)
                        .orElse(own))));
    }

    /// @throws TableStopped if a store that the cluster has used before has a table of this name
    public void requireNowhereElse(String table) {
        List<String> others = new ArrayList<>(urls(home, STORES));
        others.add(home.url());
        others.remove(url.orElseGet(home::url));
        for (String other : others) {
            if (new StoreCatalog(open(other)).head(table).flatMap(Head::version).isPresent())
                throw new TableStopped("the table is in " + other + ", and cannot move; set " + URL
                        + " to that again, or set " + TableSettings.NAME + " to start another table");
        }
    }

    private ObjectStore owned(String separate) {
        long nowNs = System.nanoTime();
        if (nowNs - checkedNs >= CHECK_INTERVAL_NS) {
            claim(open(separate));
            checkedNs = nowNs;
        }
        return opener.open(separate);
    }

    /// Rivals write before they list, so at most one finds itself alone. A home claims a store only once, or it would
    /// take an unmounted directory for a new store, and take back one that was handed over.
    private void claim(NodeStore store) {
        boolean isKnown = urls(home, STORES).contains(store.url());
        if (!store.list(CLUSTER_OWNERS).isEmpty())
            throw new TableStopped(store.url() + " is another cluster's chronik.storage.url; set another " + URL);
        if (!isKnown && store.list(OWNERS).isEmpty()) mark(store, OWNERS, home.url());
        List<String> owners = urls(store, OWNERS);
        if (owners.isEmpty())
            throw new TableStopped(store.url() + " has lost its owner marker; mount or restore that store, or delete "
                    + home.url() + "/" + key(STORES, store.url()) + " to claim it again");
        if (!owners.equals(List.of(home.url())))
            throw new TableStopped(store.url() + " belongs to the cluster that owns " + String.join(" or ", owners)
                    + "; set another " + URL + ", or delete " + OWNERS + " there if that cluster is gone");
        if (!isKnown) mark(home, STORES, store.url());
    }

    private NodeStore open(String other) {
        return new NodeStore(() -> Optional.of(opener.open(other)));
    }

    private static List<String> urls(NodeStore store, String prefix) {
        return store.list(prefix).stream()
                .flatMap(key -> store.find(key).stream())
                .map(bytes -> new String(bytes, UTF_8))
                .toList();
    }

    private static void mark(NodeStore store, String prefix, String named) {
        store.put(key(prefix, named), named.getBytes(UTF_8));
    }

    private static String key(String prefix, String named) {
        return prefix + UUID.nameUUIDFromBytes(named.getBytes(UTF_8));
    }
}
