package io.chronik.schemas.json.graph;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.InvalidSchemaException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the target of a `$ref` among a schema and its references. A URI is only a name here: nothing is fetched.
final class ResourceIndex {
    static final int MAX_URI_CHARS = 2_048;

    /// A short relative `$id` becomes as long as its base.
    private static final int MAX_TOTAL_URI_CHARS = 4_000_000;

    /// The dynamic anchor that `$recursiveAnchor` of draft 2019-09 stands for.
    static final String RECURSIVE_ANCHOR = "";

    private static final Set<String> DATA_KEYWORDS = Set.of("enum", "const", "default", "examples");
    private static final Set<String> MAP_KEYWORDS =
            Set.of("properties", "patternProperties", "definitions", "$defs", "dependencies", "dependentSchemas");

    /// A document, or a subschema with an `$id` of its own. Equality is identity.
    static final class Resource {
        private final String uri;
        private final Draft draft;
        private final Place root;
        private final Map<String, Place> anchors = new HashMap<>();
        private final Map<String, Place> dynamicAnchors = new HashMap<>();

        private Resource(String uri, Draft draft, JsonNode json, Pointer pointer) {
            this.uri = uri;
            this.draft = draft;
            this.root = new Place(json, this, pointer);
        }

        Draft draft() {
            return draft;
        }

        Map<String, Place> dynamicAnchors() {
            return dynamicAnchors;
        }
    }

    /// A JSON value in a resource.
    record Place(JsonNode json, Resource resource, Pointer pointer) {}

    private final Map<String, Resource> byUri = new HashMap<>();
    private final Map<String, Resource> byReferenceName = new HashMap<>();
    private final IdentityHashMap<JsonNode, Resource> byRoot = new IdentityHashMap<>();
    private final Resource main;
    private int totalUriChars;

    /// @param references the referenced documents by name
    ResourceIndex(JsonNode document, Map<String, JsonNode> references) throws InvalidSchemaException {
        main = addDocument("", document, Draft.DRAFT_7, Pointer.ROOT);
        for (var reference : references.entrySet()) {
            String name = reference.getKey();
            Resource resource =
                    addDocument(withoutFragment(name), reference.getValue(), main.draft, Pointer.rootOf(name));
            byReferenceName.put(withoutFragment(name), resource);
            byUri.putIfAbsent(resolve(main.uri, withoutFragment(name)), resource);
        }
    }

    Place root() {
        return main.root;
    }

    /// The member or element `json` of `parent`, which may start a resource of its own.
    Place descend(Place parent, JsonNode json, Pointer pointer) {
        return new Place(json, byRoot.getOrDefault(json, parent.resource()), pointer);
    }

    Optional<Place> find(Resource from, String ref) {
        String address = withoutFragment(ref);
        Resource resource = address.isEmpty() ? from : byUri.get(resolve(from.uri, address));
        if (resource == null) resource = byReferenceName.get(address);
        if (resource == null) return Optional.empty();
        String fragment = fragment(ref);
        if (fragment.isEmpty()) return Optional.of(resource.root);
        if (!fragment.startsWith("/")) return Optional.ofNullable(resource.anchors.get(fragment));
        Place place = resource.root;
        for (String escaped : fragment.substring(1).split("/", -1)) {
            String segment = escaped.replace("~1", "/").replace("~0", "~");
            JsonNode parent = place.json();
            JsonNode json = parent.isArray() && segment.matches("[0-9]{1,9}")
                    ? parent.path(Integer.parseInt(segment))
                    : parent.path(segment);
            place = descend(place, json, place.pointer().child(segment));
        }
        return place.json().isObject() || place.json().isBoolean() ? Optional.of(place) : Optional.empty();
    }

    static String fragment(String ref) {
        int hash = ref.indexOf('#');
        String fragment = hash < 0 ? "" : ref.substring(hash + 1);
        try {
            return URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException literalPercentSign) {
            return fragment;
        }
    }

    private Resource addDocument(String name, JsonNode json, Draft fallback, Pointer pointer)
            throws InvalidSchemaException {
        Draft draft = Draft.of(json, fallback);
        String id = withoutFragment(json.path(draft.idKeyword()).asText(""));
        Resource resource = addResource(id.isEmpty() ? name : resolve(name, id), draft, json, pointer);
        byUri.putIfAbsent(name, resource);
        scan(resource.root);
        return resource;
    }

    private Resource addResource(String uri, Draft draft, JsonNode json, Pointer pointer)
            throws InvalidSchemaException {
        if (uri.length() > MAX_URI_CHARS) {
            throw new InvalidSchemaException(pointer + ": the $id is longer than " + MAX_URI_CHARS + " characters");
        }
        totalUriChars += uri.length();
        if (totalUriChars > MAX_TOTAL_URI_CHARS) {
            throw new InvalidSchemaException(pointer + ": as absolute URIs, the $ids are longer than "
                    + MAX_TOTAL_URI_CHARS + " characters in total. Use a shorter base, or fewer $ids");
        }
        var resource = new Resource(uri, draft, json, pointer);
        byUri.putIfAbsent(uri, resource);
        if (json.isObject()) byRoot.put(json, resource);
        return resource;
    }

    /// Scans unknown keywords too, because a JSON pointer can lead there.
    private void scan(Place place) throws InvalidSchemaException {
        addAnchors(place);
        for (var member : place.json().properties()) {
            String keyword = member.getKey();
            JsonNode value = member.getValue();
            if (DATA_KEYWORDS.contains(keyword)) continue;
            if (value.isArray()) {
                for (int i = 0; i < value.size(); i++) {
                    scanChild(place, value.get(i), place.pointer().child(keyword, i));
                }
            } else if (MAP_KEYWORDS.contains(keyword)) {
                for (var named : value.properties()) {
                    scanChild(place, named.getValue(), place.pointer().child(keyword, named.getKey()));
                }
            } else {
                scanChild(place, value, place.pointer().child(keyword));
            }
        }
    }

    private void scanChild(Place parent, JsonNode json, Pointer pointer) throws InvalidSchemaException {
        if (!json.isObject()) return;
        Resource outer = parent.resource();
        String id = withoutFragment(idOf(json, outer.draft));
        if (!id.isEmpty()) addResource(resolve(outer.uri, id), Draft.of(json, outer.draft), json, pointer);
        scan(descend(parent, json, pointer));
    }

    private static void addAnchors(Place place) {
        Resource resource = place.resource();
        JsonNode json = place.json();
        for (String anchor : List.of(
                fragment(idOf(json, resource.draft)),
                json.path("$anchor").asText(""),
                json.path("$dynamicAnchor").asText(""))) {
            if (!anchor.isEmpty()) resource.anchors.putIfAbsent(anchor, place);
        }
        if (json.path("$dynamicAnchor").isTextual()) {
            resource.dynamicAnchors.putIfAbsent(json.path("$dynamicAnchor").textValue(), place);
        }
        if (json.path("$recursiveAnchor").booleanValue()) resource.dynamicAnchors.putIfAbsent(RECURSIVE_ANCHOR, place);
    }

    private static String idOf(JsonNode json, Draft draft) {
        JsonNode id = json.path(draft.idKeyword());
        return id.isTextual() && !draft.ignoresSiblingsIn(json) ? id.textValue() : "";
    }

    private static String withoutFragment(String uri) {
        int hash = uri.indexOf('#');
        return hash < 0 ? uri : uri.substring(0, hash);
    }

    /// A reference's name can be any text. One that is not a URI only matches itself.
    private static String resolve(String base, String relative) {
        if (relative.length() > MAX_URI_CHARS) return relative;
        try {
            return URI.create(base).resolve(relative).toString();
        } catch (IllegalArgumentException notAUri) {
            return relative;
        }
    }
}
