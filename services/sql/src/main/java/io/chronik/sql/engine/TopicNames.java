package io.chronik.sql.engine;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Failure;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.ScanBounds;
import io.chronik.sql.table.TopicTable;
import io.chronik.sql.table.TopicTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.AuthorizationException;

/// Finds what a table name means. Its errors never tell whether a topic exists that the user may not describe.
final class TopicNames {
    private static final Set<String> SCHEMAS = Set.of("main", "public");
    private static final Pattern FILE = Pattern.compile("(?is).*[/\\\\*].*");

    sealed interface Target {}

    record OfTopic(TopicTable table, boolean isLatest) implements Target {
        String select(ScanBounds bounds, Predicate<String> isMentioned) {
            return isLatest ? table.selectLatest(bounds, isMentioned) : table.select(bounds, isMentioned);
        }
    }

    record OfCatalog(TopicCatalog.View view) implements Target {}

    private final TopicSource source;
    private final TopicTables tables;
    private final Map<String, TopicTable> found = new HashMap<>();

    TopicNames(TopicSource source, TopicTables tables) {
        this.source = source;
        this.tables = tables;
    }

    /// `a.b` is the topic `a.b`, unless `a` is a schema.
    Target resolve(List<String> written) {
        boolean hasDatabase = written.size() > 2
                && SqlNames.fold(written.getFirst()).equals(QueryDatabase.NAME)
                && isSchema(SqlNames.fold(written.get(1)));
        List<String> path = hasDatabase ? written.subList(1, written.size()) : written;
        String schema = path.size() > 1 ? SqlNames.fold(path.getFirst()) : "";
        String name = String.join(".", isSchema(schema) ? path.subList(1, path.size()) : path);
        if (schema.equals("information_schema")) return new OfCatalog(TopicCatalog.View.named(name));
        return new OfTopic(found.computeIfAbsent(name, this::open), schema.equals("latest"));
    }

    static boolean isSchema(String name) {
        return SCHEMAS.contains(name) || name.equals("latest") || name.equals("information_schema");
    }

    /// The exact name wins. Otherwise case is ignored, as usual in SQL, if that leaves one topic.
    private TopicTable open(String name) {
        if (FILE.matcher(name).matches())
            throw QueryRejected.notSupported(
                    "cannot read " + EngineErrors.shortened(name) + ": SQL can only read topics, not files or URLs");
        Failure denied = null;
        try {
            Optional<TopicTable> exact = tables.open(name);
            if (exact.isPresent()) return exact.get();
        } catch (Failure e) {
            if (!(e.getCause() instanceof AuthorizationException)) throw e;
            denied = e;
        }
        List<String> similar = source.topics().stream()
                .map(ScannedTopic::name)
                .filter(topic -> SqlNames.fold(topic).equals(SqlNames.fold(name)))
                .toList();
        if (denied != null && (similar.isEmpty() || similar.contains(name))) throw denied;
        if (similar.size() > 1)
            throw new QueryRejected(
                    SqlError.Kind.UNKNOWN_TABLE,
                    "the name " + name + " is ambiguous; write one of " + String.join(", ", similar));
        return similar.stream()
                .findFirst()
                .flatMap(tables::open)
                .orElseThrow(() -> new QueryRejected(
                        SqlError.Kind.UNKNOWN_TABLE,
                        "there is no topic " + EngineErrors.shortened(name) + "; SHOW TABLES lists the topics"));
    }
}
