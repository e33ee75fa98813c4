package io.chronik.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.registry.state.Change;
import io.chronik.registry.state.ChangeCodec;
import io.chronik.registry.state.LogRecord;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.List;

/// The outcome of a request.
///
/// @param records to append as one batch, and to commit before the response is sent; empty if nothing changes
public record RegistryDecision(List<LogRecord> records, RegistryResponse response) {
    public RegistryDecision {
        records = List.copyOf(records);
    }

    static RegistryDecision reply(RegistryResponse response) {
        return new RegistryDecision(List.of(), response);
    }

    static RegistryDecision reply(JsonNode body) {
        return write(List.of(), body);
    }

    static RegistryDecision write(List<Change> changes, JsonNode body) {
        return write(changes, RegistryResponse.ok(body.toString()));
    }

    static RegistryDecision write(List<Change> changes, RegistryResponse response) {
        return new RegistryDecision(changes.stream().map(ChangeCodec::encode).toList(), response);
    }
}
