package io.chronik.queues.state;

import static io.chronik.queues.state.StateCluster.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DecodedStateRecordTest {
    @Test
    void everyKindOfRecordIsDecodedAndCanBeWrittenAsJson() {
        // Given
        StateCluster cluster = new StateCluster(Map.of());
        StateService node = cluster.node(1);
        node.admin().create(key(0), 1, 0).resultNow();
        node.store().read(key(0), 3, Optional.empty()).resultNow();
        node.store().write(key(0), 3, 1, Writes.backingOff(1, 20)).resultNow();
        node.admin().delete(key(0)).resultNow();
        // When
        List<DecodedStateRecord> decoded = cluster.records().stream()
                .map(record ->
                        DecodedStateRecord.of(record.key(), record.value()).orElseThrow())
                .toList();
        // Then
        assertThat(decoded)
                .extracting(DecodedStateRecord::kind)
                .containsExactly("snapshot", "update", "update", "tombstone");
        assertThat(Json.line(decoded.get(2)))
                .contains("\"group\":\"workers\"", "\"leaderEpoch\":3", "\"firstOffset\":20", "\"notBeforeMs\":5000");
    }
}
