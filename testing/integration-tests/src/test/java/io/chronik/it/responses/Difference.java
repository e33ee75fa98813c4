package io.chronik.it.responses;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A field in which two responses differ. A path looks like `results[orders~].configs[retention.ms].value`.
record Difference(String path, String here, String kafka) {
    static List<Difference> between(JsonNode here, JsonNode kafka) {
        List<Difference> found = new ArrayList<>();
        compare("", here, kafka, found);
        return found;
    }

    private static void compare(
            String path, @Nullable JsonNode here, @Nullable JsonNode kafka, List<Difference> found) {
        if (here != null && kafka != null && here.isObject() && kafka.isObject()) {
            Set<String> names = new LinkedHashSet<>();
            kafka.fieldNames().forEachRemaining(names::add);
            here.fieldNames().forEachRemaining(names::add);
            for (String name : names)
                compare(path.isEmpty() ? name : path + "." + name, here.get(name), kafka.get(name), found);
        } else if (here != null
                && kafka != null
                && here.path(0).isObject()
                && kafka.path(0).isObject()) {
            compareElements(path, byKey(here), byKey(kafka), found);
        } else if (!show(path, here).equals(show(path, kafka))) {
            found.add(new Difference(path, show(path, here), show(path, kafka)));
        }
    }

    private static void compareElements(
            String path, Map<String, JsonNode> here, Map<String, JsonNode> kafka, List<Difference> found) {
        List<String> ourOrder =
                here.keySet().stream().filter(kafka::containsKey).toList();
        List<String> theirOrder =
                kafka.keySet().stream().filter(here::containsKey).toList();
        if (!ourOrder.equals(theirOrder)) found.add(new Difference(path, "order " + ourOrder, "order " + theirOrder));
        Set<String> keys = new LinkedHashSet<>(kafka.keySet());
        keys.addAll(here.keySet());
        for (String key : keys) compare(path + "[" + key + "]", here.get(key), kafka.get(key), found);
    }

    private static Map<String, JsonNode> byKey(JsonNode array) {
        Map<String, JsonNode> elements = new LinkedHashMap<>();
        for (JsonNode element : array) {
            String key = Json.keyOf(element);
            while (elements.containsKey(key)) key += "'";
            elements.put(key, element);
        }
        return elements;
    }

    private static String show(String path, @Nullable JsonNode value) {
        if (value == null) return path.endsWith("]") ? "absent" : "0";
        return value.isTextual() && !value.asText().isEmpty() ? value.asText() : Json.text(value);
    }
}
