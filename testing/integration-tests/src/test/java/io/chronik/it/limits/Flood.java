package io.chronik.it.limits;

import io.chronik.it.limits.Creator.Result;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;

/// A way to fill one kind of memory, and how many objects go into one round trip.
enum Flood {
    TOPICS("topics", 500, (creator, names) -> creator.topics(names, 1)),
    PARTITIONS("topics", 1, (creator, names) -> creator.topics(names, 500)),
    CONFIGS("configs", 200, Creator::groupConfigs),
    ACLS("acls", 500, Creator::acls),
    USERS("users", 200, Creator::users),
    QUOTAS("users", 200, Creator::quotas),
    TOKENS("tokens", 100, Creator::tokens),
    GROUPS("groups", 200, (creator, names) -> creator.offsets(names, 1, "")),
    OFFSETS("groups", 100, (creator, names) -> creator.offsets(names, Creator.OFFSETS_OF_GROUP, "")),
    OFFSET_METADATA(
            "groups",
            10,
            (creator, names) -> creator.offsets(names, Creator.OFFSETS_OF_GROUP, "\u0416" + "x".repeat(4_000))),
    MEMBERS("groups", 200, (creator, names) -> creator.classicMembers(names, 3, 100)),
    LARGE_MEMBERS("groups", 1, (creator, names) -> creator.classicMembers(names, 3, 500_000)),
    MEMBER_IDS(
            "groups",
            200,
            (creator, names) ->
                    creator.classicMembers(names.stream().map(_ -> "ids").toList(), 9, 100)),
    CONSUMER_MEMBERS("groups", 100, Creator::consumerMembers),
    TRANSACTIONAL_IDS("transactions", 200, Creator::transactionalIds),
    PRODUCERS("producers", 1, (creator, names) -> creator.producer(1 + number(names.getFirst()), 0, 10)),
    /// A consumer is not rejected: it gets no session.
    FETCH_SESSIONS(
            "fetch.sessions",
            1,
            (creator, _) -> List.of(
                    new Result(creator.fetch(500).sessionId() == 0 ? Errors.POLICY_VIOLATION : Errors.NONE, null)));

    private static final int MOST_OBJECTS = 5_000_000;

    private final String kind;
    private final int batch;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final BiFunction<Creator, List<String>, List<Result>> create;

    /// How many objects were created, and the response to the first that was not.
    record Outcome(int created, Result rejection) {}

    Flood(String kind, int batch, BiFunction<Creator, List<String>, List<Result>> create) {
        this.kind = kind;
        this.batch = batch;
        this.create = create;
    }

    /// The label of its limit in the metrics.
    String kind() {
        return kind;
    }

    String name(int number) {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + number;
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
    }

    /// Creates the objects from number `first` on, until there is an error.
    Outcome run(Creator creator, int first) {
        int created = 0;
        for (int next = first; next < first + MOST_OBJECTS; next += batch) {
            List<Result> results = create.apply(
                    creator,
                    IntStream.range(next, next + batch).mapToObj(this::name).toList());
            List<Result> errors = results.stream()
                    .filter(result -> result.error() != Errors.NONE)
                    .toList();
            created += results.size() - errors.size();
            if (!errors.isEmpty()) return new Outcome(created, errors.getFirst());
        }
        throw new AssertionError(this + " was never rejected");
    }
}
