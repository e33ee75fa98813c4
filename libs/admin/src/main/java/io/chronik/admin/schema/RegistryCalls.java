package io.chronik.admin.schema;

import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Sends requests, and turns error responses and malformed ones into a [Failure].
record RegistryCalls(RegistryTransport transport) {
    private static final Cap PAGE_SIZE = Cap.of("schemas.list.page", 500, 2);
    private static final int MAX_STEPS_BACK = 1_000;
    private static final int MAX_ITEMS = 5_000_000;

    <T> T call(RegistryRequest request, Function<String, T> reader) {
        RegistryResponse response = transport.send(request);
        if (!response.isOk()) throw RegistryError.failure(response);
        try {
            return reader.apply(response.body());
        } catch (Failure e) {
            throw new Failure(
                    "the response to " + request.method() + " /" + String.join("/", request.path())
                            + " is not that of a schema registry: " + e.getMessage(),
                    e);
        }
    }

    void call(RegistryRequest request) {
        var _ = call(request, body -> body);
    }

    /// Returns empty for the status 404.
    static <T> Optional<T> ifFound(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (Failure e) {
            if (RegistryError.hasStatus(e, 404)) return Optional.empty();
            throw e;
        }
    }

    <T> List<T> paged(RegistryRequest request, Function<String, List<T>> reader) {
        return paged(request, reader, item -> item);
    }

    /// Reads a list page by page. A registry may return shorter pages than requested, or ignore paging. Pages overlap
    /// by one item, which shows whether a deletion has moved unread items to lower offsets.
    <T> List<T> paged(RegistryRequest request, Function<String, List<T>> reader, Function<T, Object> key) {
        Map<Object, T> items = new LinkedHashMap<>();
        Set<T> previous = Set.of();
        int limit = PAGE_SIZE.value();
        int overlap = 0;
        int stepsBack = 0;
        for (int offset = 0; offset < MAX_ITEMS; ) {
            List<T> page;
            try {
                page = call(
                        request.withParameter("offset", Integer.toString(offset))
                                .withParameter("limit", Integer.toString(limit)),
                        reader);
            } catch (Failure e) {
                if (limit <= 2 || !RegistryError.hasStatus(e, 422)) throw e;
                limit = Math.ceilDiv(limit, 2); // The response may have been too long.
                continue;
            }
            if (overlap > 0 && offset > 0 && (page.isEmpty() || !items.containsKey(key.apply(page.getFirst())))) {
                if (++stepsBack > MAX_STEPS_BACK) throw new Failure("the registry's list keeps changing; try again");
                offset = Math.max(0, offset - limit / 2);
                previous = Set.of();
                continue;
            }
            var _ = PAGE_SIZE.isReachedBy(page.size());
            page.forEach(item -> items.put(key.apply(item), item));
            if (page.size() <= overlap || previous.equals(Set.copyOf(page))) return List.copyOf(items.values());
            previous = Set.copyOf(page);
            overlap = page.size() > 1 ? 1 : 0;
            offset += page.size() - overlap;
        }
        throw new Failure("the registry lists more than " + MAX_ITEMS + " items");
    }
}
