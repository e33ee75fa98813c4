package io.chronik.groups.coordinator.request;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.jspecify.annotations.Nullable;

/// Rejects strings that would not fit into a response or a record, before they enter a group, which could then no
/// longer be described. A request holds at most [#MAX_BYTES] for each string, but a string grows when the
/// coordinator appends to it, or when invalid UTF-8 is replaced.
public final class RequestTexts {
    public static final int MAX_BYTES = Short.MAX_VALUE;

    /// What the library makes a member's id with: a dash and a UUID behind another name.
    public static final int ID_BYTES = 1 + new UUID(0, 0).toString().length();

    private RequestTexts() {}

    /// Whoever has no id yet is given one that begins with the instance's, or else the client's.
    public static void check(JoinGroupRequestData request, @Nullable String clientId) {
        check(request);
        String instanceId = request.groupInstanceId();
        boolean needsId = request.memberId().isEmpty();
        check("group instance id", instanceId, needsId ? ID_BYTES : 0);
        check("client id", clientId, needsId && instanceId == null ? ID_BYTES : 0);
    }

    /// All texts of `request`, whose latest version has all fields.
    public static void check(ApiMessage request) {
        try {
            request.size(new ObjectSerializationCache(), request.highestSupportedVersion());
        } catch (RuntimeException e) {
            throw new InvalidRequestException(e.getMessage(), e);
        }
    }

    /// `text` has room for `more` bytes.
    public static void check(String what, @Nullable String text, int more) {
        int most = MAX_BYTES - more;
        if (text != null && text.length() > most / 3 && text.getBytes(StandardCharsets.UTF_8).length > most) {
            throw new InvalidRequestException("The " + what + " is longer than " + most + " bytes.");
        }
    }
}
