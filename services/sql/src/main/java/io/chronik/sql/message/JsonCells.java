package io.chronik.sql.message;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.chronik.base.JsonFactories;
import io.chronik.protocol.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns cells into values for [Json]. Numbers keep all their digits. JSON has no NaN or infinity, so these become
/// strings.
public final class JsonCells {
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][+-]?\\d++)?");

    private static final JsonFactory LENIENT = JsonFactories.create()
            .rebuild()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private JsonCells() {}

    /// Each row as a list.
    public static Iterator<List<@Nullable Object>> arrays(SqlPage page) {
        return values(page).iterator();
    }

    /// Each row as a map from the names of the columns. A repeated name gets a suffix, as in `id`, `id_1`.
    public static Iterator<Map<String, @Nullable Object>> objects(SqlPage page) {
        List<String> names = uniqueNames(page.columns());
        return values(page).map(values -> object(names, values)).iterator();
    }

    private static Stream<List<@Nullable Object>> values(SqlPage page) {
        List<CellKind> kinds = page.columns().stream().map(CellKind::of).toList();
        return page.rowStream().map(cells -> array(kinds, cells));
    }

    private static List<@Nullable Object> array(List<CellKind> kinds, List<@Nullable String> cells) {
        List<@Nullable Object> row = new ArrayList<>(cells.size());
        for (String cell : cells) row.add(cell == null ? null : value(kinds.get(row.size()), cell));
        return row;
    }

    private static Map<String, @Nullable Object> object(List<String> names, List<@Nullable Object> values) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) row.put(names.get(i), values.get(i));
        return row;
    }

    public static List<String> uniqueNames(List<SqlColumn> columns) {
        Set<String> names = new LinkedHashSet<>();
        Map<String, Integer> suffixes = new HashMap<>();
        for (SqlColumn column : columns) {
            String name = column.name();
            while (!names.add(name)) name = column.name() + "_" + suffixes.merge(column.name(), 1, Integer::sum);
        }
        return List.copyOf(names);
    }

    private static Object value(CellKind kind, String cell) {
        return switch (kind) {
            case BOOLEAN -> cell.equals("true");
            case NUMBER -> NUMBER.matcher(cell).matches() ? new Json.Raw(cell) : cell;
            case JSON -> nested(cell);
            case TEXT -> cell;
        };
    }

    /// A query can give any text the type JSON, so the text is embedded only if it is exactly one value.
    private static Object nested(String cell) {
        StringWriter copy = new StringWriter();
        try (JsonParser in = LENIENT.createParser(cell);
                JsonGenerator out = LENIENT.createGenerator(copy)) {
            do {
                JsonToken token = in.nextToken();
                if (token == null) return cell;
                if (!token.isNumeric()) out.copyCurrentEvent(in);
                else if (NUMBER.matcher(in.getText()).matches()) out.writeNumber(in.getText());
                else out.writeString(in.getText());
            } while (!in.getParsingContext().inRoot());
            if (in.nextToken() != null) return cell;
        } catch (IOException _) {
            return cell;
        }
        return new Json.Raw(copy.toString());
    }
}
