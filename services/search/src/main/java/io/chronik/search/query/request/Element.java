package io.chronik.search.query.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.chronik.base.JsonFactories;
import io.chronik.protocol.Json;
import io.chronik.search.mapping.SearchRefused;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A value in the body of a request. Each accessor throws a [SearchRefused] that names the element if the value is not
/// what the caller expects. As in Elasticsearch, a string may stand for a number or a boolean.
///
/// @param name the key that holds the value
/// @param value as [JsonTree] returns it
public record Element(String name, @Nullable Object value) {
    private static final int MAX_BODY_CHARS = 2 << 20;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_QUOTED_CHARS = 200;

    private static final JsonFactory JSON = JsonFactories.create()
            .rebuild()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    /// A blank body is an empty object.
    public static Element parse(String body) {
        if (body.length() > MAX_BODY_CHARS)
            throw SearchRefused.invalid("The request is larger than " + (MAX_BODY_CHARS >> 20) + " MiB.");
        try {
            return new Element("request", body.isBlank() ? Map.of() : JsonTree.parse(JSON, body));
        } catch (JsonProcessingException e) {
            var at = e.getLocation();
            String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw malformed("The request is not valid JSON" + place + ": " + e.getOriginalMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static SearchRefused malformed(String reason) {
        return new SearchRefused(400, "parsing_exception", reason);
    }

    /// Users' text as it appears in an error message.
    public static String quote(String text) {
        return "[" + (text.length() > MAX_QUOTED_CHARS ? text.substring(0, MAX_QUOTED_CHARS) + "..." : text) + "]";
    }

    /// @param problem the rest of a sentence whose subject is this element
    public SearchRefused invalid(String problem) {
        return malformed(quote(name) + " " + problem + ".");
    }

    public boolean isObject() {
        return value instanceof Map;
    }

    public boolean isArray() {
        return value instanceof List;
    }

    public boolean isNumber() {
        return value instanceof Json.Raw;
    }

    /// Requires an object that has no other keys than these.
    public Element allow(String... keys) {
        for (Element member : members()) {
            if (List.of(keys).contains(member.name)) continue;
            throw invalid("does not support " + quote(member.name)
                    + (keys.length == 0 ? "" : ". It supports: " + String.join(", ", keys)));
        }
        return this;
    }

    public List<Element> members() {
        return object().entrySet().stream()
                .map(member -> new Element((String) member.getKey(), member.getValue()))
                .toList();
    }

    /// The member of an object that must have exactly one.
    public Element onlyMember(String what) {
        List<Element> members = members();
        if (members.size() == 1) return members.getFirst();
        String names = members.stream().map(Element::name).collect(Collectors.joining(", "));
        throw invalid("must have exactly one " + what + ", but has " + (members.isEmpty() ? "none" : quote(names)));
    }

    /// The same object without these keys.
    public Element without(String... keys) {
        Map<?, ?> rest = new LinkedHashMap<>(object());
        for (String key : keys) rest.remove(key);
        return new Element(name, rest);
    }

    /// Empty if the member is absent or null.
    public Optional<Element> find(String key) {
        return Optional.ofNullable(object().get(key)).map(member -> new Element(key, member));
    }

    /// A member that has two names.
    public Optional<Element> find(String key, String alias) {
        if (has(key) && has(alias)) throw invalid("cannot have both [" + key + "] and [" + alias + "]");
        return find(key).or(() -> find(alias));
    }

    public boolean has(String key) {
        return find(key).isPresent();
    }

    public Element get(String key) {
        return find(key).orElseThrow(() -> invalid("requires [" + key + "]"));
    }

    /// The items of an array, or any other value by itself.
    public List<Element> items() {
        return value instanceof List<?> items
                ? items.stream().map(item -> new Element(name, item)).toList()
                : List.of(this);
    }

    /// Empty if the member is absent.
    public List<Element> items(String key) {
        return find(key).map(Element::items).orElse(List.of());
    }

    /// Any scalar as text.
    public String text() {
        return switch (value) {
            case String text -> text;
            case Json.Raw number -> number.text();
            case Boolean flag -> flag.toString();
            case null, default -> throw invalid("must be a string, a number or a boolean");
        };
    }

    /// One of the choices, in any case. The first is the default.
    public String choice(String key, String... choices) {
        return find(key).map(member -> member.oneOf(choices)).orElse(choices[0]);
    }

    public String oneOf(String... choices) {
        String text = text().toLowerCase(Locale.ROOT);
        if (List.of(choices).contains(text)) return text;
        throw invalid("does not support " + quote(text()) + ". It supports: " + String.join(", ", choices));
    }

    public boolean flag(String key, boolean fallback) {
        return find(key)
                .map(member -> member.oneOf("true", "false").equals("true"))
                .orElse(fallback);
    }

    public int integer(String key, int fallback, int min, int max) {
        return find(key).map(member -> member.integer(min, max)).orElse(fallback);
    }

    public int integer(int min, int max) {
        OptionalLong number = Numbers.parse(text()).map(Numbers::exactLong).orElse(OptionalLong.empty());
        if (number.isPresent() && number.getAsLong() >= min && number.getAsLong() <= max)
            return (int) number.getAsLong();
        throw SearchRefused.invalid(
                quote(name) + " must be an integer from " + min + " to " + max + ", but is " + quote(text()) + ".");
    }

    public BigDecimal number() {
        return Numbers.parse(text()).orElseThrow(() -> invalid("must be a number, but is " + quote(text())));
    }

    public float number(String key, float fallback, int min, int max) {
        float number = find(key).map(member -> member.number().floatValue()).orElse(fallback);
        if (number >= min && number <= max) return number + 0f;
        throw get(key).invalid("must be a number from " + min + " to " + max);
    }

    private Map<?, ?> object() {
        if (value instanceof Map<?, ?> object) return object;
        throw invalid("must be an object");
    }
}
