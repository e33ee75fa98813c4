package io.chronik.api.authorization;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// One change that an administrative request attempted, such as deleting one topic.
///
/// @param what constant text in the past tense, such as `topic deleted`
/// @param error what the client was told about this change
/// @param details never a secret
public record AdminChange(String what, Errors error, List<Detail> details) {
    public record Detail(String key, @Nullable Object value) {}

    public static AdminChange of(String what, short errorCode) {
        return new AdminChange(what, Errors.forCode(errorCode), List.of());
    }

    public AdminChange with(String key, @Nullable Object value) {
        List<Detail> more = new ArrayList<>(details);
        more.add(new Detail(key, value));
        return new AdminChange(what, error, more);
    }

    public boolean mayHaveHappened() {
        return error == Errors.NONE || isUncertain(error);
    }

    /// The name of a topic that a message identifies by `name` or, if that is absent, by `id`. Empty if unknown.
    public static String topicName(@Nullable String name, Uuid id, ClusterImage image) {
        return name == null || name.isEmpty()
                ? image.topic(id).map(TopicImage::name).orElse("")
                : name;
    }

    /// A change that timed out or failed unexpectedly can still take effect.
    public static boolean isUncertain(Errors error) {
        return error == Errors.REQUEST_TIMED_OUT || error == Errors.UNKNOWN_SERVER_ERROR;
    }
}
