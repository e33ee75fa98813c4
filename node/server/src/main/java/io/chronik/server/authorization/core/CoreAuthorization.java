package io.chronik.server.authorization.core;

import io.chronik.server.authorization.ApiAuthorization;
import java.util.stream.Stream;

/// The authorization of the client APIs that belong to no feature.
public final class CoreAuthorization {
    private CoreAuthorization() {}

    public static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                        RecordAuthorization.all(),
                        TopicAuthorization.all(),
                        MetadataAuthorization.all(),
                        ConfigAuthorization.all(),
                        ClusterApiAuthorization.all())
                .flatMap(entries -> entries);
    }
}
