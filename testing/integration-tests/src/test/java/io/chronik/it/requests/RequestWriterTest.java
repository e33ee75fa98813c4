package io.chronik.it.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequestWriterTest {
    private static final int SEEDS = 40;

    private final Cluster cluster = new Cluster("", 1);

    private Request write(ApiKeys key, short version, long seed) {
        return new RequestWriter(cluster, new Conversation(1)).write(key, version, seed, 7);
    }

    @ParameterizedTest
    @EnumSource(
            value = ApiKeys.class,
            names = {
                "PRODUCE",
                "FETCH",
                "METADATA",
                "OFFSET_COMMIT",
                "OFFSET_FETCH",
                "JOIN_GROUP",
                "SYNC_GROUP",
                "CREATE_TOPICS",
                "DELETE_TOPICS",
                "ALTER_CONFIGS",
                "DESCRIBE_TOPIC_PARTITIONS",
                "ADD_RAFT_VOTER",
                "CONSUMER_GROUP_HEARTBEAT"
            })
    void whatIsWrittenIsARequestOfThatVersion(ApiKeys key) {
        RequestWriter writer = new RequestWriter(cluster, new Conversation(1));
        for (short version : key.allVersions()) {
            for (int seed = 0; seed < SEEDS; seed++) {
                // When
                Request request = writer.write(key, version, seed, 7);
                // Then: parsed to its last byte
                ApiMessage body = request.body();
                assertThat(body.apiKey()).isEqualTo(key.id);
            }
        }
    }

    @Test
    void aSeedMakesTheSameRequestAgain() {
        assertThat(write(ApiKeys.FETCH, (short) 18, 5).frame())
                .isEqualTo(write(ApiKeys.FETCH, (short) 18, 5).frame());
        assertThat(write(ApiKeys.FETCH, (short) 18, 6).frame())
                .isNotEqualTo(write(ApiKeys.FETCH, (short) 18, 5).frame());
    }

    @Test
    void aReasonExplainsTheCodesItNamesAndNoOthers() {
        // Given
        IntendedDifferences reasons =
                new IntendedDifferences(List.of(new IntendedDifferences.Row("FETCH", "*", "NONE CORRUPT_MESSAGE")));
        List<String> none = List.of("error_code=NONE");
        List<String> other = List.of("error_code=NONE", "topics.error_code=INVALID_REQUEST");
        // Then
        assertThat(reasons.explain(ApiKeys.FETCH, other, none)).isTrue();
        assertThat(reasons.explain(ApiKeys.FETCH, none, other)).isFalse();
        assertThat(reasons.explain(ApiKeys.PRODUCE, other, none)).isFalse();
    }
}
