package io.chronik.cli.client;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.NotFound;
import io.chronik.cli.output.Output;
import io.chronik.cli.output.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// What became of each item of a command that works on several: printed as `TOPIC  STATUS`, with a line on stderr for
/// each that failed. Any failed item makes the command fail.
public final class ItemResults {
    /// One item. `status` is `ok` (or what a dry run would do), or `failed`.
    private record Item(String name, String status, Optional<ItemError> refusal) {}

    /// `error` is its name in the protocol, `reason` the line for people.
    private record ItemError(String error, String message, String reason) {}

    private final Admin admin;
    private final NotFound.Kind noun;
    private final List<Item> items = new ArrayList<>();
    private @Nullable Throwable unanswered;

    /// `noun` is what the items are; `admin` is asked for near names when one does not exist.
    public ItemResults(Admin admin, NotFound.Kind noun) {
        this.admin = admin;
        this.noun = noun;
    }

    private void ok(String name, String status) {
        items.add(new Item(name, status, Optional.empty()));
    }

    private void failed(String name, Throwable cause) {
        if (!NotFound.isErrorResponse(cause)) {
            unanswered = cause;
        }
        String reason = NotFound.reason(admin, noun, name, cause);
        String message = NotFound.isNotFound(noun, cause) ? reason : String.valueOf(cause.getMessage());
        ItemError refusal = new ItemError(Errors.forException(cause).name(), message, reason);
        items.add(new Item(name, "failed", Optional.of(refusal)));
    }

    /// Waits for the answer about `name`; gives whether it was a success.
    public boolean await(String name, Future<?> answer, String statusWhenOk) {
        try {
            answer.get();
            ok(name, statusWhenOk);
            return true;
        } catch (ExecutionException e) {
            failed(name, e.getCause() == null ? e : e.getCause());
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("interrupted", e);
        }
    }

    /// Waits for the answer about `name`; records it only when it is a failure.
    public boolean succeeds(String name, Future<?> answer) {
        boolean success = await(name, answer, "");
        if (success) {
            items.removeLast();
        }
        return success;
    }

    /// Items that failed with `error` count as done, with `status`.
    public void treatAsSuccess(String error, String status) {
        items.replaceAll(item ->
                item.refusal().filter(refusal -> refusal.error().equals(error)).isPresent()
                        ? new Item(item.name(), status, Optional.empty())
                        : item);
    }

    /// Waits for all, in the order of `names`.
    public void awaitAll(Collection<String> names, Map<String, ? extends Future<?>> answers, String statusWhenOk) {
        for (String name : names) {
            Future<?> answer = answers.get(name);
            if (answer != null) {
                await(name, answer, statusWhenOk);
            }
        }
    }

    /// Prints all items and gives the exit code. A time-out is a `Failure`: it says who did not answer.
    public int show(Output output) {
        List<Map<String, Object>> rows = new ArrayList<>();
        Table table = new Table(noun.name().toUpperCase(Locale.ROOT), "STATUS");
        for (Item item : items) {
            Map<String, Object> row = new java.util.LinkedHashMap<>();
            row.put(noun.name(), item.name());
            row.put("status", item.status());
            row.put("error", item.refusal().map(ItemError::error));
            row.put("message", item.refusal().map(ItemError::message));
            rows.add(row);
            table.row(item.name(), item.refusal().map(ItemError::error).orElse(item.status()));
        }
        output.show(rows, table::print);
        if (unanswered != null) {
            throw new Failure(AdminResults.reason(unanswered), unanswered);
        }
        List<ItemError> refusals =
                items.stream().map(Item::refusal).flatMap(Optional::stream).toList();
        refusals.forEach(refusal -> output.warn(refusal.reason()));
        return refusals.isEmpty() ? 0 : 1;
    }
}
