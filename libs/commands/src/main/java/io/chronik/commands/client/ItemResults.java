package io.chronik.commands.client;

import io.chronik.commands.output.Output;
import io.chronik.commands.output.Table;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NotFound;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Collects the result for each item of a command that works on several, such as `topic delete a b`. Prints a table
/// like `TOPIC  STATUS`, and a line on standard error for each failure. The command fails if any item failed.
public final class ItemResults {
    /// One item. `status` is `ok` (or what a dry run would do), or `failed`.
    private record Item(String name, String status, Optional<ItemError> error) {}

    /// `error` is Kafka's error name, and `reason` is the line to show to the user.
    private record ItemError(String error, String message, String reason) {}

    private final Admin admin;
    private final NotFound.Kind kind;
    private final List<Item> items = new ArrayList<>();
    private @Nullable Throwable noResponse;

    /// `kind` is the type of the items. `admin` is used to suggest similar names for an item that does not exist.
    public ItemResults(Admin admin, NotFound.Kind kind) {
        this.admin = admin;
        this.kind = kind;
    }

    /// Records an item that has succeeded.
    public void ok(String name, String status) {
        items.add(new Item(name, status, Optional.empty()));
    }

    private void failed(String name, Throwable cause) {
        if (!NotFound.isErrorResponse(cause)) {
            noResponse = cause;
        }
        String reason = NotFound.reason(admin, kind, name, cause);
        String message = NotFound.isNotFound(kind, cause) ? reason : String.valueOf(cause.getMessage());
        ItemError error = new ItemError(Errors.forException(cause).name(), message, reason);
        items.add(new Item(name, "failed", Optional.of(error)));
    }

    /// Waits for the result for `name`, records it, and returns whether it succeeded.
    public boolean await(String name, Future<?> response, String statusWhenOk) {
        boolean success = succeeds(name, response);
        if (success) ok(name, statusWhenOk);
        return success;
    }

    /// Like [#await], but records only a failure.
    public boolean succeeds(String name, Future<?> response) {
        Optional<Throwable> error = AdminResults.errorOf(response);
        error.ifPresent(cause -> failed(name, cause));
        return error.isEmpty();
    }

    /// Gives `status` to the items that failed with `error`, and counts them as successful.
    public void treatAsSuccess(String error, String status) {
        items.replaceAll(item ->
                item.error().filter(failure -> failure.error().equals(error)).isPresent()
                        ? new Item(item.name(), status, Optional.empty())
                        : item);
    }

    /// Waits for all results, in the order of `names`.
    public void awaitAll(Collection<String> names, Map<String, ? extends Future<?>> responses, String statusWhenOk) {
        for (String name : names) {
            Future<?> response = responses.get(name);
            if (response != null) {
                await(name, response, statusWhenOk);
            }
        }
    }

    /// Shows the failure for a cluster that `contact` has not reached. That costs one timeout, not one for each
    /// request.
    public int showAllFailed(Collection<String> names, Future<?> contact, Output output) {
        names.forEach(name -> succeeds(name, contact));
        return show(output);
    }

    /// Prints all items and returns the exit code. Throws a `Failure` if a request got no response, so that the
    /// timeout is diagnosed.
    public int show(Output output) {
        List<Map<String, Object>> rows = new ArrayList<>();
        Table table = new Table(kind.name().toUpperCase(Locale.ROOT), "STATUS");
        for (Item item : items) {
            Map<String, Object> row = new java.util.LinkedHashMap<>();
            row.put(kind.name(), item.name());
            row.put("status", item.status());
            row.put("error", item.error().map(ItemError::error));
            row.put("message", item.error().map(ItemError::message));
            rows.add(row);
            table.row(item.name(), item.error().map(ItemError::error).orElse(item.status()));
        }
        output.show(rows, table::print);
        if (noResponse != null) {
            throw new Failure(AdminResults.reason(noResponse), noResponse);
        }
        List<ItemError> errors =
                items.stream().map(Item::error).flatMap(Optional::stream).toList();
        errors.forEach(error -> output.warn(error.reason()));
        return errors.isEmpty() ? 0 : 1;
    }
}
