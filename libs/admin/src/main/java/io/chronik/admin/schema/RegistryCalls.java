package io.chronik.admin.schema;

import io.chronik.protocol.Failure;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Sends requests, and turns error responses and malformed ones into a [Failure].
record RegistryCalls(RegistryTransport transport) {
    private static final int PAGE_SIZE = 500;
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

    /// Reads a list page by page. A registry may return shorter pages than requested, or ignore paging, so only a
    /// page without a new item ends the list.
    <T> List<T> paged(RegistryRequest request, Function<String, List<T>> reader) {
        Set<T> items = new LinkedHashSet<>();
        for (int offset = 0; offset < MAX_ITEMS; ) {
            List<T> page = call(
                    request.withParameter("offset", Integer.toString(offset))
                            .withParameter("limit", Integer.toString(PAGE_SIZE)),
                    reader);
            if (!items.addAll(page)) return List.copyOf(items);
            offset += page.size();
        }
        throw new Failure("the registry lists more than " + MAX_ITEMS + " items");
    }
}
