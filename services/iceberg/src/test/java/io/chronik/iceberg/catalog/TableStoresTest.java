package io.chronik.iceberg.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.iceberg.state.Head;
import io.chronik.iceberg.state.TableState;
import io.chronik.iceberg.state.TableVersion;
import io.chronik.objectstore.MemoryStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TableStoresTest {
    private final Map<String, MemoryStore> stores = new HashMap<>();

    private MemoryStore open(String url) {
        return stores.computeIfAbsent(url, _ -> new MemoryStore(url));
    }

    private TableStores node(String home, String tables) {
        return new TableStores(new NodeStore(() -> Optional.of(open(home))), this::open, Optional.of(tables));
    }

    private static void create(TableStores node, String table) {
        node.requireNowhereElse(table);
        var source = new TableState.Source(table, Uuid.ONE_UUID, "append", "");
        node.catalog()
                .begin(table)
                .commit(new Head(
                        source,
                        Optional.of(
                                new TableVersion("", false, TableState.empty(source), 0, 0, 0, 0, Optional.empty()))));
    }

    @Test
    void aSeparateStoreBelongsToItsHomeUntilItIsHandedOver() {
        create(node("home", "lake"), "t");

        assertThat(node("home", "lake").catalog().head("t")).isPresent();
        assertThatThrownBy(() -> node("drill", "lake").catalog().head("t")).hasMessageContaining("owns home");
        var deposed = new TableStores(new NodeStore(Optional::empty), this::open, Optional.of("lake"));
        assertThatThrownBy(() -> deposed.catalog().head("t")).hasMessageContaining("does not belong");

        open("lake").objects().keySet().removeIf(key -> key.startsWith("iceberg/owners/"));
        assertThatThrownBy(() -> node("home", "lake").catalog().head("t")).hasMessageContaining("lost its owner");
        assertThat(node("drill", "lake").catalog().head("t")).isPresent();
    }

    @Test
    void aChangedSettingStartsNoSecondTable() {
        create(node("home", "home"), "old");
        create(node("home", "lake"), "new");

        assertThatThrownBy(() -> create(node("home", "lake"), "old")).hasMessageContaining("is in home");
        for (String other : List.of("home", "third"))
            assertThatThrownBy(() -> create(node("home", other), "new")).hasMessageContaining("is in lake");
    }
}
