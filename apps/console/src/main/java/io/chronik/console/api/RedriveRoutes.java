package io.chronik.console.api;

import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.redrive.PausedRedrives;
import io.chronik.admin.redrive.Redrive;
import io.chronik.admin.redrive.RedriveClients;
import io.chronik.admin.redrive.RedriveCounts;
import io.chronik.admin.redrive.RedriveFilter;
import io.chronik.admin.redrive.RedriveRequest;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/// Returns dead letters to their share group. One request works for about a second, and the caller repeats it with
/// the response's cursor, at the pace that it wants.
public record RedriveRoutes(ClientPool clients, PausedRedrives paused) {
    private static final long WORK_NS = TimeUnit.SECONDS.toNanos(1);

    private static final List<Parameter> PARAMETERS = List.of(
            Parameter.text("group", "The share group.").required(),
            Parameter.text("deadLetterTopic", "Where to find the dead letters; by default the group's topic."),
            Parameter.text("topic", "Only records of this source topic."),
            Parameter.integer("partition", "Only records of this source partition."),
            Parameter.text("since", "Only records that failed at or after this time."),
            Parameter.text("until", "Only records that failed before this time."),
            Parameter.text("key", "Only records with exactly this key."),
            Parameter.text("header", "Only dead letters with this header: `NAME=VALUE`, or `NAME`."),
            Parameter.text("error", "Only dead letters whose error contains this text."),
            Parameter.integer("limit", "The most records that this request returns."),
            Parameter.text("cursor", "Where to continue, from the previous response."));

    private static final Parameter DRY_RUN = Parameter.flag("dryRun", "Only counts.");

    /// @param cursor absent once the whole topic has been read
    public record RedriveProgress(RedriveCounts counts, Optional<String> cursor) {}

    public List<Route> routes() {
        return List.of(Route.post("/v1/redrive", WRITE, "Returns some dead letters to their share group.")
                .with(PARAMETERS)
                .with(DRY_RUN)
                .json(RedriveProgress.class, this::redrive));
    }

    private RedriveProgress redrive(Call call) {
        JsonObject given = call.parameters();
        String group = given.text("group");
        RedriveFilter filter = filter(given);
        long limit = given.number("limit", 1, Integer.MAX_VALUE).orElse((long) Integer.MAX_VALUE);
        Redrive.Cursor from = given.find("cursor").map(RedriveRoutes::cursor).orElse(Redrive.Cursor.START);
        Admin admin = clients.admin(call);
        String topic = given.find("deadLetterTopic").orElseGet(() -> RedriveClients.deadLetterTopicOf(admin, group));
        return clients.withNodeClient(call, nodes -> {
            var cluster = new RedriveClients(
                    admin, nodes, request -> clients.send(call, RedriveRequest.extension(), request), topic);
            String pass = passOf(call, topic);
            return work(pass, paused.resume(pass, from, cluster, group, filter, DRY_RUN.isSet(call)), from, limit);
        });
    }

    /// What the requests of one pass have in common. It has the filter as text, because a time can be relative.
    private static String passOf(Call call, String topic) {
        JsonObject given = call.parameters();
        var texts = Stream.of("group", "topic", "since", "until", "key", "header", "error")
                .map(given::find)
                .toList();
        var partition = given.number("partition", 0, Integer.MAX_VALUE);
        return List.of(call.principal(), DRY_RUN.isSet(call), topic, partition, texts)
                .toString();
    }

    private RedriveProgress work(String pass, Redrive redrive, Redrive.Cursor from, long limit) {
        long startNs = System.nanoTime();
        RedriveCounts counts = RedriveCounts.NONE;
        Optional<Redrive.Cursor> next = Optional.of(from);
        do {
            Redrive.Step step = redrive.step(next.get(), (int) (limit - counts.redriven()));
            counts = counts.plus(step.counts());
            next = step.next();
        } while (next.isPresent() && counts.redriven() < limit && System.nanoTime() - startNs < WORK_NS);
        next.ifPresent(at -> paused.pause(pass, at, redrive));
        return new RedriveProgress(counts, next.map(RedriveRoutes::textOf));
    }

    private static RedriveFilter filter(JsonObject given) {
        Instant now = Instant.now();
        return new RedriveFilter(
                given.find("topic"),
                given.number("partition", 0, Integer.MAX_VALUE).map(Long::intValue),
                given.find("since").map(text -> RedriveFilter.timeMs(text, now)),
                given.find("until").map(text -> RedriveFilter.timeMs(text, now)),
                given.find("key"),
                given.find("header").stream().toList(),
                given.find("error"));
    }

    /// The jobs' offsets are left out while a partition has only one round.
    private static String textOf(Redrive.Cursor at) {
        String position = at.partition() + ":" + at.offset() + ":" + at.endOffset();
        boolean hasAllJobs = at.firstJobOffset() == 0 && at.lastJobOffset() == Long.MAX_VALUE;
        return hasAllJobs ? position : position + ":" + at.firstJobOffset() + ":" + at.lastJobOffset();
    }

    private static Redrive.Cursor cursor(String text) {
        Failure invalid = new Failure("the cursor is not one that an earlier response gave");
        if (!text.matches("[0-9]{1,9}:[0-9]{1,18}:-?[0-9]{1,18}(:[0-9]{1,19}:[0-9]{1,19})?")) throw invalid;
        try {
            long[] parts =
                    Stream.of(text.split(":", -1)).mapToLong(Long::parseLong).toArray();
            return parts.length == 3
                    ? new Redrive.Cursor((int) parts[0], parts[1], parts[2])
                    : new Redrive.Cursor((int) parts[0], parts[1], parts[2], parts[3], parts[4]);
        } catch (NumberFormatException _) {
            throw invalid;
        }
    }
}
