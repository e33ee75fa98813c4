package io.chronik.http;

import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.JsonObject;
import java.util.List;
import org.apache.kafka.common.utils.Utils;

/// A named input of a [Route]. A client may send it in the query or as a field of a JSON body, unless the route's
/// path has a place for it.
///
/// @param choices the allowed values of a text, the default first; empty if any text is allowed
/// @param fields the fields of each element of an array
public record Parameter(
        String name, Type type, String description, boolean isRequired, List<String> choices, List<Parameter> fields) {
    public enum Type {
        /// Limited to the length of a string in Kafka's protocol.
        TEXT,
        /// Limited only by the size of the request.
        LONG_TEXT,
        INTEGER,
        BOOLEAN,
        /// Any JSON value, including null.
        JSON,
        /// An object of setting names and values, each of them limited like [#TEXT].
        SETTINGS,
        /// An array of objects.
        ARRAY
    }

    public static Parameter of(String name, Type type, String description) {
        return new Parameter(name, type, description, false, List.of(), List.of());
    }

    public static Parameter text(String name, String description) {
        return of(name, Type.TEXT, description);
    }

    public static Parameter integer(String name, String description) {
        return of(name, Type.INTEGER, description);
    }

    /// A boolean that is false by default.
    public static Parameter flag(String name, String description) {
        return of(name, Type.BOOLEAN, description);
    }

    public static Parameter choice(String name, String description, String... choices) {
        return new Parameter(name, Type.TEXT, description, false, List.of(choices), List.of());
    }

    public static Parameter array(String name, String description, Parameter... fields) {
        return new Parameter(name, Type.ARRAY, description, false, List.of(), List.of(fields));
    }

    public Parameter required() {
        return new Parameter(name, type, description, true, choices, fields);
    }

    /// The value of a choice, or its default.
    public String chosen(Call call) {
        return call.parameters().oneOf(name, choices.toArray(String[]::new));
    }

    /// The value of a flag.
    public boolean isSet(Call call) {
        return call.parameters().oneOf(name, "false", "true").equals("true");
    }

    /// A string that Kafka's protocol cannot carry would end the thread of an admin client, which requests share.
    void checkLength(JsonObject values) {
        switch (type) {
            case TEXT, INTEGER, BOOLEAN -> checkLength(name, values.find(name).orElse(""));
            case SETTINGS ->
                values.object(name).fields().forEach((setting, value) -> {
                    checkLength("the name of a setting", setting);
                    checkLength("the value of a setting", value.orElse(""));
                });
            case LONG_TEXT, JSON, ARRAY -> {}
        }
    }

    private static void checkLength(String subject, String text) {
        if (Utils.utf8Length(text) > Short.MAX_VALUE)
            throw new HttpError(
                    400, subject + " is too long: the limit of Kafka's protocol is " + Short.MAX_VALUE + " bytes");
    }
}
