package io.chronik.server.authorization.core;

import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.Requirement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/// What each API of clients needs, on which resource, and what its answer is without it. This is what runs: a request
/// comes to its handler through its row only, and an API without a row is not served.
public final class AuthorizationTable {
    private static final Map<ApiKeys, ApiAuthorization<?, ?>> ROWS = new EnumMap<>(ApiKeys.class);

    static {
        Stream.of(
                        RecordAuthorization.all(),
                        TopicAuthorization.all(),
                        MetadataAuthorization.all(),
                        GroupAuthorization.all(),
                        OffsetAuthorization.all(),
                        TransactionAuthorization.all(),
                        ConfigAuthorization.all(),
                        ClusterAuthorization.all())
                .flatMap(rows -> rows)
                .forEach(row -> {
                    if (ROWS.put(row.api(), row) != null) throw new IllegalStateException("two rows for " + row.api());
                });
    }

    private AuthorizationTable() {}

    public static Optional<ApiAuthorization<?, ?>> find(ApiKeys api) {
        return Optional.ofNullable(ROWS.get(api));
    }

    /// What an API needs, in the order in which it is looked at; nothing when it is for everybody.
    ///
    /// @throws IllegalArgumentException when it has no row
    public static List<Requirement> needs(ApiKeys api) {
        return row(api).needs();
    }

    public static ApiAuthorization<?, ?> row(ApiKeys api) {
        return find(api).orElseThrow(() -> new IllegalArgumentException(api + " has no row in the table of rights"));
    }

    /// In the order of the API keys.
    public static List<ApiKeys> apis() {
        return new ArrayList<>(ROWS.keySet());
    }
}
