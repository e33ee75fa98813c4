package io.chronik.it.requests;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;

/// Picks the next API and version. It covers all advertised ones, and favours those that clients send often.
final class ApiMix {
    private record Choice(ApiKeys key, short first, short last, int weight) {}

    private final List<Choice> choices = new ArrayList<>();
    private int total;

    ApiMix(Iterable<ApiVersion> advertised) {
        for (ApiVersion api : advertised) {
            ApiKeys key = ApiKeys.forId(api.apiKey());
            short last = (short) Math.min(api.maxVersion(), key.latestVersion(false));
            short first = (short) Math.max(api.minVersion(), key.oldestVersion());
            Choice choice = new Choice(key, first, last, weight(key));
            choices.add(choice);
            total += choice.weight;
        }
    }

    /// What changes the cluster's metadata costs far more than the rest.
    private static int weight(ApiKeys key) {
        return switch (key) {
            case PRODUCE, FETCH -> 800;
            case LIST_OFFSETS, METADATA, OFFSET_COMMIT, OFFSET_FETCH -> 300;
            case HEARTBEAT, CONSUMER_GROUP_HEARTBEAT, SYNC_GROUP, JOIN_GROUP, INIT_PRODUCER_ID -> 40;
            case CREATE_TOPICS -> 8;
            case DELETE_TOPICS, CREATE_PARTITIONS, ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS, DELETE_GROUPS -> 4;
            case CREATE_ACLS, DELETE_ACLS, ALTER_USER_SCRAM_CREDENTIALS -> 4;
            case ALTER_CLIENT_QUOTAS -> 0; // All that follows would wait for them.
            case UPDATE_FEATURES, UNREGISTER_BROKER, ADD_RAFT_VOTER, REMOVE_RAFT_VOTER -> 1;
            default -> 40;
        };
    }

    Request next(long seed, RequestWriter writer, int correlationId) {
        RequestRandom dice = new RequestRandom(~seed);
        int at = dice.below(total);
        for (Choice choice : choices) {
            at -= choice.weight;
            if (at < 0) {
                short version = (short) (choice.first + dice.below(choice.last - choice.first + 1));
                return writer.write(choice.key, version, seed, correlationId);
            }
        }
        throw new IllegalStateException("no API");
    }
}
