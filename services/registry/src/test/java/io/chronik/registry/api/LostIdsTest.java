package io.chronik.registry.api;

import static io.chronik.registry.api.InMemoryRegistry.body;
import static io.chronik.registry.api.InMemoryRegistry.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.registry.state.IdLosses;
import io.chronik.registry.state.RegistryState;
import org.junit.jupiter.api.Test;

class LostIdsTest {
    private final InMemoryRegistry registry = new InMemoryRegistry();
    private int count;

    private String newSchema() {
        return body("{\"type\":\"fixed\",\"name\":\"F\",\"size\":" + ++count + "}")
                .toString();
    }

    private int register(String context) {
        return json(registry.send("POST", "/subjects/" + context + "s" + count + "/versions", newSchema()))
                .get("id")
                .asInt();
    }

    /// The id of a registration that the registry's log then loses.
    private int registerAndLose() {
        return json(registry.decide("POST", "/subjects/lost/versions", newSchema())
                        .response())
                .get("id")
                .asInt();
    }

    @Test
    void everyContextSkipsOnceAlsoOneThatTheRegistryHasLost() {
        assertThat(register("")).isEqualTo(1);

        registry.losses = new IdLosses(1, -1, 0);

        assertThat(register("")).isEqualTo(1_000_002);
        assertThat(registry.send("DELETE", "/config/\0ids:.", "").body()).contains("reserved");
        assertThat(register("")).isEqualTo(1_000_003);
        assertThat(register(":.team:")).isEqualTo(1_000_001);
        assertThat(register(":.team:")).isEqualTo(1_000_002);
        assertThat(json(registry.send("GET", "/subjects?subjectPrefix=:*:", "")))
                .hasSize(5);
    }

    @Test
    void aLossThatTakesTheLastSkipAlongSkipsTwice() {
        registry.losses = new IdLosses(1, 3, 0);
        int lost = registerAndLose();

        registry.losses = new IdLosses(2, 5, 0);

        assertThat(register("")).isEqualTo(lost + 1_000_000);
    }

    @Test
    void aSchemaThatOutlivesTheRecordOfTheLastIdKeepsItsId() {
        registry.losses = new IdLosses(1, -1, 0);
        int kept = register("");

        // Only the schema's own record is left.
        RegistryState damaged = RegistryState.EMPTY.apply(registry.log().subList(2, 3));

        assertThat(damaged.schema(".", kept)).isNotNull();
        assertThat(new IdLosses(1, -1, 0).lastId(damaged, ".")).isGreaterThan(kept);
    }

    @Test
    void anElectionThatIsNotRecordedSkipsToo() {
        registry.losses = new IdLosses(0, 3, 0);
        assertThat(register("")).isEqualTo(1_000_001);

        registry.losses = new IdLosses(0, 5, 0);

        assertThat(register("")).isEqualTo(2_000_002);
    }

    @Test
    void noIdIsAssignedWhereTheSkipLeavesNone() {
        registry.losses = new IdLosses(3_000, -1, 0);

        assertThat(registry.send("POST", "/subjects/s/versions", newSchema()).body())
                .contains("highest possible id");
    }

    @Test
    void twoRestoresOfOneBackupGiveDifferentIds() {
        long firstMs = 1_800_000_000_000L;
        registry.losses = new IdLosses(1, -1, firstMs);
        int ofFirst = registerAndLose();

        registry.losses = new IdLosses(1, -1, firstMs + 5_000);
        int ofSecond = register("");

        assertThat(ofSecond - ofFirst)
                .as("room for the first cluster's schemas")
                .isEqualTo(50);
        assertThat(register("")).isEqualTo(ofSecond + 1);
    }

    @Test
    void aLaterLossSkipsPastAnEarlierOneAtAnyTime() {
        registry.losses = new IdLosses(1, -1, 89_999_999);
        int highest = registerAndLose();

        registry.losses = new IdLosses(2, -1, 90_000_000);

        assertThat(register("") - highest).isGreaterThan(100_000);
    }

    @Test
    void aSubjectCannotGiveAnotherMeaningToTheIdOfARestoredRecord() {
        String here = newSchema();
        registry.send("POST", "/subjects/other/versions", here);
        registry.send("POST", "/subjects/:.restored-x:orders-value/versions", newSchema());

        assertThat(registry.send("POST", "/subjects/orders-value/versions", here)
                        .body())
                .contains("means another schema in the restored records");
        assertThat(json(registry.send("POST", "/subjects/orders-value/versions", newSchema()))
                        .get("id")
                        .asInt())
                .isEqualTo(2);
    }
}
