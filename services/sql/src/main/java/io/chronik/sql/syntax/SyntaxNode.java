package io.chronik.sql.syntax;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.chronik.base.JsonFactories;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// An object in the JSON of DuckDB's `json_serialize_sql`. A missing field reads as empty. Nodes are compared by
/// identity, so that two uses of one topic differ.
public final class SyntaxNode {
    private static final SyntaxNode MISSING = new SyntaxNode(Map.of());
    /// DuckDB allows expressions that are 1,000 deep, and each level is up to four levels of JSON.
    private static final JsonFactory JSON = JsonFactories.create()
            .rebuild()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(5_000).build())
            .build();

    /// Each value is a node, a list of values, or the text of a scalar.
    private final Map<String, Object> fields;

    private SyntaxNode(Map<String, Object> fields) {
        this.fields = fields;
    }

    public static SyntaxNode parse(String json) throws IOException {
        try (JsonParser in = JSON.createParser(json)) {
            if (in.nextToken() != JsonToken.START_OBJECT) throw new IOException("not a JSON object");
            return (SyntaxNode) read(in);
        }
    }

    private static Object read(JsonParser in) throws IOException {
        if (in.currentToken() == JsonToken.START_OBJECT) {
            Map<String, Object> fields = new LinkedHashMap<>();
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName())
                if (in.nextToken() != JsonToken.VALUE_NULL) fields.put(name, read(in));
            return new SyntaxNode(fields);
        }
        if (in.currentToken() != JsonToken.START_ARRAY) return in.getText();
        List<Object> items = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) items.add(read(in));
        return items;
    }

    /// Such as `SELECT_NODE`, `BASE_TABLE` or `COMPARE_EQUAL`.
    public String type() {
        return text("type");
    }

    /// Such as `FUNCTION` or `COLUMN_REF`; empty unless this is an expression.
    public String expressionClass() {
        return text("class");
    }

    public boolean isQuery() {
        return type().endsWith("_NODE");
    }

    public boolean has(String field) {
        return fields.containsKey(field);
    }

    public boolean isSet(String field) {
        return text(field).equals("true");
    }

    public String text(String field) {
        return fields.get(field) instanceof String text ? text : "";
    }

    public SyntaxNode child(String field) {
        return fields.get(field) instanceof SyntaxNode node ? node : MISSING;
    }

    public List<SyntaxNode> list(String field) {
        return items(field, SyntaxNode.class);
    }

    public List<String> texts(String field) {
        return items(field, String.class);
    }

    private <T> List<T> items(String field, Class<T> type) {
        if (!(fields.get(field) instanceof List<?> items)) return List.of();
        return items.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /// The parts of a table's or function's name, such as `latest` and `orders`.
    public List<String> path() {
        return child("qualified_name").texts("path");
    }

    /// The parts of a column reference, in lower case.
    public List<String> columnNames() {
        return texts("column_names").stream().map(SqlNames::fold).toList();
    }

    /// The name in lower case.
    public String functionName() {
        return SqlNames.fold(text("function_name"));
    }

    public List<SyntaxNode> arguments() {
        return list("arguments").stream().map(each -> each.child("expression")).toList();
    }

    /// Where the node starts in the statement's UTF-8. Nodes that the parser has made up have no place.
    public OptionalInt byteOffset() {
        String offset = text("query_location");
        return offset.isEmpty() || offset.length() > 9 ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(offset));
    }

    /// The nodes directly below this one, in whichever field, except for the definitions of CTEs.
    public List<SyntaxNode> parts() {
        List<SyntaxNode> parts = new ArrayList<>();
        fields.forEach((name, value) -> {
            if (!name.equals("cte_map")) collect(value, parts);
        });
        return parts;
    }

    /// Each has the name as `key`, and the definition as `value`.
    public List<SyntaxNode> ctes() {
        return child("cte_map").list("map");
    }

    /// This node and all below it.
    public List<SyntaxNode> all() {
        List<SyntaxNode> all = new ArrayList<>(List.of(this));
        for (int i = 0; i < all.size(); i++)
            for (Object value : all.get(i).fields.values()) collect(value, all);
        return all;
    }

    /// This node and those below it that are not in another query.
    public List<SyntaxNode> withoutSubqueries() {
        List<SyntaxNode> all = new ArrayList<>(List.of(this));
        for (int i = 0; i < all.size(); i++)
            for (SyntaxNode part : all.get(i).parts()) if (!part.isQuery()) all.add(part);
        return all;
    }

    /// Whether the statement may give this lower-case name to a column: whether it has the name anywhere but in a
    /// column reference.
    public boolean defines(String name) {
        return all().stream()
                .flatMap(node -> node.fields.entrySet().stream())
                .filter(field -> !field.getKey().equals("column_names"))
                .flatMap(field ->
                        field.getValue() instanceof List<?> items ? items.stream() : Stream.of(field.getValue()))
                .anyMatch(value ->
                        value instanceof String text && SqlNames.fold(text).contains(name));
    }

    /// Whether this node has the name in this spelling, other than as its alias.
    public boolean mentions(String name) {
        return fields.keySet().stream()
                .anyMatch(field -> !field.equals("alias")
                        && (text(field).equals(name) || texts(field).contains(name)));
    }

    private static void collect(Object value, List<SyntaxNode> into) {
        if (value instanceof SyntaxNode node) into.add(node);
        else if (value instanceof List<?> items) items.forEach(item -> collect(item, into));
    }
}
