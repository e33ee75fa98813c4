package io.chronik.sql.postgres.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.postgres.types.PgType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The rows behind the catalog relations of one query. They are loaded as its user, and only if the query needs
/// them.
public final class Catalog {
    /// Up to this many topics are described one by one. Beyond that, one query for all is faster.
    private static final int MAX_SINGLE_TOPICS = 4;
    private static final int FIRST_ID = 16_384;

    /// The topics that the user may see.
    public interface Topics {
        List<String> names();

        List<SqlColumn> columns(String topic);

        Map<String, List<SqlColumn>> allColumns();
    }

    /// @param fields such as `id INTEGER, name VARCHAR`
    record Rowset(String fields, List<List<Object>> rows) {
        /// A subquery that reads [#json] from a parameter, which keeps the rows out of the query's text.
        String subquery(int parameter) {
            String structure = fields.replaceAll("(\\w+) (\\w+)", "\"$1\":\"$2\"");
            return "(SELECT unnest(from_json($" + parameter + "::VARCHAR, '[{" + structure + "}]'), max_depth := 2))";
        }

        String json() {
            List<String> names = Stream.of(fields.split(", ", -1))
                    .map(field -> field.substring(0, field.indexOf(' ')))
                    .toList();
            StringJoiner all = new StringJoiner(",", "[", "]");
            for (List<Object> row : rows) {
                StringJoiner object = new StringJoiner(",", "{", "}");
                for (int i = 0; i < row.size(); i++) {
                    Object value = row.get(i) instanceof String text
                            ? '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"'
                            : row.get(i);
                    object.add('"' + names.get(i) + "\":" + value);
                }
                all.add(object.toString());
            }
            return all.toString();
        }
    }

    private final Topics topics;
    private @Nullable SortedMap<String, Integer> ids;

    Catalog(Topics topics) {
        this.topics = topics;
    }

    /// The OID of each topic, which is even; its view in `latest` has the next one. Clients pass an OID from one
    /// query to the next, so it derives from the name.
    SortedMap<String, Integer> ids() {
        if (ids != null) return ids;
        SortedMap<String, Integer> found = new TreeMap<>();
        Set<Integer> taken = new HashSet<>();
        for (String name : new TreeSet<>(topics.names())) {
            CRC32C hash = new CRC32C();
            hash.update(name.getBytes(UTF_8));
            int id = FIRST_ID + 2 * (int) (hash.getValue() >>> 3);
            while (!taken.add(id)) id += 2;
            found.put(name, id);
        }
        ids = found;
        return found;
    }

    Rowset tables() {
        List<List<Object>> rows = new ArrayList<>();
        ids().forEach((name, id) -> {
            rows.add(List.of(id, name, false));
            rows.add(List.of(id + 1, name, true));
        });
        return new Rowset("id INTEGER, name VARCHAR, is_view BOOLEAN", rows);
    }

    /// Finding the columns of a topic reads some of its records, so `wanted` should be small.
    Rowset columns(List<String> wanted) {
        Map<String, List<SqlColumn>> all = wanted.size() > MAX_SINGLE_TOPICS
                ? topics.allColumns()
                : wanted.stream().collect(Collectors.toMap(topic -> topic, topics::columns));
        List<List<Object>> rows = new ArrayList<>();
        for (String topic : wanted) {
            List<SqlColumn> columns = all.getOrDefault(topic, List.of());
            for (int view = 0; view <= 1; view++) {
                for (int i = 0; i < columns.size(); i++) {
                    PgType type = PgType.ofEngine(columns.get(i).type());
                    rows.add(List.of(
                            requireNonNull(ids().get(topic)) + view,
                            topic,
                            view == 1,
                            columns.get(i).name(),
                            i + 1,
                            type.oid(),
                            type.name(),
                            type.sqlName(),
                            type.sizeBytes(),
                            type.modifier()));
                }
            }
        }
        return new Rowset(
                "id INTEGER, name VARCHAR, is_view BOOLEAN, column_name VARCHAR, ordinal INTEGER, type_id INTEGER,"
                        + " type_name VARCHAR, sql_type VARCHAR, size INTEGER, modifier INTEGER",
                rows);
    }

    static Rowset types() {
        List<List<Object>> rows = new ArrayList<>();
        for (PgType type : PgType.all()) {
            int other = type.withArray(!type.isArray()).oid();
            rows.add(List.of(
                    type.oid(),
                    type.name(),
                    type.sizeBytes(),
                    String.valueOf(type.category()),
                    type.isArray() ? other : 0,
                    type.isArray() ? 0 : other));
        }
        return new Rowset(
                "id INTEGER, name VARCHAR, size INTEGER, category VARCHAR, element INTEGER, array_id INTEGER", rows);
    }

    static Rowset settings(SessionFacts session) {
        List<List<Object>> rows = new ArrayList<>();
        session.settings().forEach((name, value) -> rows.add(List.of(name, value)));
        return new Rowset("name VARCHAR, setting VARCHAR", rows);
    }
}
