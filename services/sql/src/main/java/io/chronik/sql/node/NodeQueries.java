package io.chronik.sql.node;

import io.chronik.api.ServiceCluster;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.memory.ChildMemory;
import io.chronik.api.memory.ProcessBudget;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.FairQueue;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.sql.copies.node.ParquetCopies;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.process.EngineProcesses;
import io.chronik.sql.process.TemporaryRoom;
import io.chronik.sql.protocol.QueryCall;
import io.chronik.sql.protocol.RunningQuery;
import io.chronik.sql.protocol.SqlQueries;
import io.chronik.sql.protocol.SubmittedQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/// Admits the queries of one node, runs them in its pool of children, and writes them to the audit log.
public final class NodeQueries implements SqlQueries, AutoCloseable {
    static final String TIMEOUT = "chronik.sql.timeout.ms";
    static final String UNREAD_TIMEOUT = "chronik.sql.unread.timeout.ms";
    private static final String ENABLE = "chronik.sql.enable";
    private static final String GRANT_REQUIRED = "chronik.sql.grant.required";
    private static final String CONCURRENT = ProcessBudget.SQL_CONCURRENCY;
    private static final String QUEUED = "chronik.sql.max.queued.queries";

    /// The group whose READ permission grants SQL, and the client id of callers that have none.
    private static final String NAME = "chronik-sql";

    private static final int MAX_LOGGED_CHARS = 4_000;
    private static final Pattern TOPIC_NAME = Pattern.compile("[\\w.-]+");
    private static final SqlError SHUTTING_DOWN = new SqlError(SqlError.Kind.UNAVAILABLE, "the node is shutting down");
    static final SqlError DISPLACED = new SqlError(
            SqlError.Kind.BUSY,
            "this node is busy: its queue is full (" + QUEUED + "), and this client has the most in it; try again");

    /// The messages of other errors can quote records, which do not belong in the log.
    private static final Set<SqlError.Kind> LOGGED_ERRORS =
            Set.of(SqlError.Kind.NOT_AUTHORIZED, SqlError.Kind.UNAVAILABLE, SqlError.Kind.ENGINE);

    private final ServiceCluster cluster;
    private final NodeSettings settings;
    private final int concurrency;
    private final ChildPool pool;
    private final TemporaryRoom room;
    private final QueryMetrics metrics;
    private final QueueMemory queueMemory = new QueueMemory(Runtime.getRuntime().maxMemory());
    private final AtomicLong lastId = new AtomicLong();

    /// The queries that wait, run, or have a page that was not read, with their sizes in bytes. Guarded by this
    /// object's monitor, like `isClosed`.
    private final Map<PageSlot, Long> admitted = new HashMap<>();

    private boolean isClosed;

    /// The queries that have a child, each with the readable topics that its text seems to name.
    private final Map<PageSlot, List<String>> reading = new ConcurrentHashMap<>();

    public NodeQueries(ServiceCluster cluster, EngineProcesses processes) {
        this.cluster = cluster;
        settings = cluster.node().config().settings();
        ChildMemory memory = cluster.memory().children();
        concurrency = memory.budget().concurrency();
        long idleMs = settings.longNumber("chronik.sql.idle.ms");
        pool = new ChildPool(processes, memory, cluster.node().lanes().lane("sql"), concurrency, idleMs);
        room = processes.room();
        metrics = new QueryMetrics(pool);
    }

    @Override
    public RunningQuery start(Caller caller, SubmittedQuery query) {
        PageSlot slot = new PageSlot();
        Object client = List.of(caller.principal(), caller.address());
        Optional<SqlError> rejection =
                denial(caller).or(() -> admit(client, slot, QueueMemory.sizeBytes(query.query())));
        if (rejection.isPresent()) {
            slot.stop(rejection.get());
            metrics.onEnded(rejection, SqlStats.NONE);
            return slot;
        }
        FairQueue.Turn turn = pool.queue().enter(client);
        Thread.ofVirtual().name("chronik-sql-query").start(() -> {
            try {
                run(caller, query, slot, turn);
            } catch (RuntimeException | Error e) {
                String cause =
                        String.valueOf(cluster.node().guard().onRequestFailed(e).getMessage());
                slot.stop(new SqlError(SqlError.Kind.ENGINE, cause));
            } finally {
                forget(slot);
            }
        });
        return new AuthorizedQuery(slot, topic -> mayRead(caller, topic));
    }

    private Optional<SqlError> denial(Caller caller) {
        if (!settings.flag(ENABLE))
            return Optional.of(
                    new SqlError(SqlError.Kind.NOT_SUPPORTED, "SQL is disabled on this node (" + ENABLE + ")"));
        ResourcePermission grant =
                Permission.of(ResourceType.GROUP, AclOperation.READ).on(NAME);
        if (!settings.flag(GRANT_REQUIRED)
                || cluster.security().permissionsOf(caller).authorize(grant)) return Optional.empty();
        return Optional.of(new SqlError(
                SqlError.Kind.NOT_AUTHORIZED,
                caller.principal() + " is not authorized to run SQL: it needs READ on the group " + NAME + " ("
                        + GRANT_REQUIRED + ")"));
    }

    private synchronized Optional<SqlError> admit(Object client, PageSlot slot, long sizeBytes) {
        if (isClosed) return Optional.of(SHUTTING_DOWN);
        // A query that was read to its end, or stopped, only waits for its child to be released.
        admitted.keySet().removeIf(PageSlot::isOver);
        Optional<SqlError> rejection = queueMemory.rejection(sizeBytes, admitted.values());
        if (rejection.isPresent()) return rejection;
        if (admitted.size() >= concurrency + settings.number(QUEUED)
                && !pool.queue().makeRoomFor(client))
            return Optional.of(new SqlError(
                    SqlError.Kind.BUSY,
                    "this node is busy: " + admitted.size() + " queries are running or waiting (" + CONCURRENT + ", "
                            + QUEUED + "); try again"));
        admitted.put(slot, sizeBytes);
        return Optional.empty();
    }

    private synchronized void forget(PageSlot slot) {
        admitted.remove(slot);
        reading.remove(slot);
    }

    private void run(Caller caller, SubmittedQuery submitted, PageSlot slot, FairQueue.Turn turn) {
        SqlQuery query = submitted.query();
        long id = lastId.incrementAndGet();
        long timeoutMs =
                Math.min(settings.longNumber(TIMEOUT), query.timeoutMs().orElse(Long.MAX_VALUE));
        QueryRun run = new QueryRun(pool, slot, timeoutMs, settings.longNumber(UNREAD_TIMEOUT));
        String text = query.text();
        audit(
                caller,
                event("SQL query received", id)
                        .with(
                                "text",
                                text.length() > MAX_LOGGED_CHARS ? text.substring(0, MAX_LOGGED_CHARS) + "..." : text));
        String clientId = caller.clientId().isEmpty() ? NAME : caller.clientId();
        Optional<SqlError> error = run.run(turn, limits -> {
            List<String> topics = namedTopics(caller, text);
            reading.put(slot, topics);
            return new QueryCall.Start(
                    ChildAccess.of(cluster.client(), caller, clientId),
                    submitted,
                    room.limit(limits, concurrency),
                    icebergTopics(topics));
        });
        reading.remove(slot);
        SqlStats stats = slot.stats();
        metrics.onEnded(error, stats);
        AdminChange ended = event("SQL query ended", id)
                .with("outcome", QueryMetrics.outcome(error))
                .with(
                        "topics",
                        stats.topics().stream().map(SqlStats.Topic::name).collect(Collectors.joining(",")))
                .with("records", stats.recordsRead())
                .with("elapsedMs", stats.elapsedMs());
        audit(
                caller,
                error.filter(each -> LOGGED_ERRORS.contains(each.kind()))
                        .map(each -> ended.with("reason", each.message()))
                        .orElse(ended));
        run.awaitReader();
    }

    private Set<Uuid> icebergTopics(List<String> topics) {
        ClusterImage image = cluster.metadata().image();
        return topics.stream()
                .filter(name -> ParquetCopies.usesIceberg(image, name))
                .flatMap(name -> image.topic(name).stream())
                .map(TopicImage::id)
                .collect(Collectors.toSet());
    }

    private List<String> namedTopics(Caller caller, String text) {
        ClusterImage image = cluster.metadata().image();
        return TOPIC_NAME
                .matcher(text)
                .results()
                .map(MatchResult::group)
                // PostgreSQL's clients may put a schema before the name.
                .flatMap(word -> Stream.of(word, word.substring(word.lastIndexOf('.') + 1)))
                .flatMap(word -> Stream.of(word, word.toLowerCase(Locale.ROOT)))
                .filter(word -> image.topic(word).isPresent())
                .distinct()
                .filter(topic -> mayRead(caller, topic))
                .toList();
    }

    private boolean mayRead(Caller caller, String topic) {
        return cluster.security()
                .permissionsOf(caller)
                .isAllowed(Permission.of(ResourceType.TOPIC, AclOperation.READ).on(topic));
    }

    /// The topics that running queries read. A child reports one only after it has fixed its offsets, so the names
    /// in the text count too.
    public List<String> readTopics() {
        return reading.entrySet().stream()
                .flatMap(query -> Stream.concat(
                        query.getValue().stream(),
                        query.getKey().stats().topics().stream().map(SqlStats.Topic::name)))
                .distinct()
                .toList();
    }

    private static AdminChange event(String what, long id) {
        return AdminChange.of(what, Errors.NONE.code()).with("query", id);
    }

    private void audit(Caller caller, AdminChange event) {
        var _ = cluster.security().audit(caller, event);
    }

    QueryMetrics metrics() {
        return metrics;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        admitted.keySet().forEach(slot -> slot.stop(SHUTTING_DOWN));
    }
}
