package io.chronik.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.JsonObject;
import io.chronik.admin.NodeClient;
import io.chronik.server.http.Request;
import java.net.URLDecoder;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.utils.Utils;

/// One request to a route.
///
/// @param given by path, query and body
/// @param clients reach the cluster in the visitor's name; refuses who has to log in first
record Call(Request request, JsonObject given, Supplier<UserClients> clients) {
    /// Stands in a path for a name that cannot, such as `..`; the query or the body has it then.
    private static final String ELSEWHERE = "-";

    /// These are not sent to the cluster as one string.
    private static final Set<String> LONG_PARAMETERS = Set.of("key", "value", "headers", "configs", "cursor", "at");

    static JsonObject given(Request request, Map<String, String> inPath) {
        Map<String, Optional<String>> all = new HashMap<>(body(request).fields());
        for (String pair : request.query().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2)
                all.put(URLDecoder.decode(parts[0], UTF_8), Optional.of(URLDecoder.decode(parts[1], UTF_8)));
        }
        inPath.forEach((name, value) -> {
            if (!value.equals(ELSEWHERE) || !all.containsKey(name)) all.put(name, Optional.of(value));
        });
        JsonObject given = new JsonObject(all);
        all.forEach((name, value) -> {
            if (!LONG_PARAMETERS.contains(name)) checkLength(name, value.orElse(""));
        });
        given.object("configs").fields().forEach((name, value) -> {
            checkLength("the name of a setting", name);
            checkLength("the value of a setting", value.orElse(""));
        });
        return given;
    }

    /// A string that Kafka's protocol cannot carry would end the thread of the admin client, which requests share.
    private static void checkLength(String what, String text) {
        if (Utils.utf8Length(text) > Short.MAX_VALUE)
            throw new Failure(what + " is too long: the limit of Kafka's protocol is " + Short.MAX_VALUE + " bytes");
    }

    private static JsonObject body(Request request) {
        try {
            return JsonObject.parse(UTF_8.newDecoder()
                    .decode(request.body().duplicate())
                    .toString()
                    .replaceFirst("^\\x{feff}", ""));
        } catch (CharacterCodingException e) {
            throw new Failure("the body is not in UTF-8", e);
        }
    }

    Admin admin() {
        return clients.get().admin();
    }

    <T> T onWire(Function<NodeClient, T> work) {
        return clients.get().onWire(work);
    }

    /// `parse` says what is wrong with an `IllegalArgumentException`.
    static <T> T parsed(String text, Function<String, T> parse) {
        try {
            return parse.apply(text);
        } catch (IllegalArgumentException e) {
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
    }

    /// What the visitor may do to the cluster as a whole.
    Set<AclOperation> mayOnCluster() {
        var described = admin().describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true));
        return requireNonNullElse(AdminResults.await(described.authorizedOperations()), Set.of());
    }
}
