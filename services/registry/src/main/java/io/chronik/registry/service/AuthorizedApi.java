package io.chronik.registry.service;

import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientSecurity;
import io.chronik.base.MemoryPool;
import io.chronik.registry.api.RegistryApi;
import io.chronik.registry.api.RegistryDecision;
import io.chronik.registry.cluster.PeerMessage.Decided;
import io.chronik.registry.cluster.RegistryWriter.Proposal;
import io.chronik.registry.state.IdLosses;
import io.chronik.registry.state.RegistryState;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.List;
import java.util.function.Supplier;

/// Evaluates a request against a state, with the caller's ACLs and within the memory limit. It changes nothing.
/// Thread-safe.
record AuthorizedApi(RegistryApi api, ClientSecurity security, MemoryPool memory, Supplier<IdLosses> losses) {

    Proposal decide(Caller caller, RegistryRequest request, RegistryState state) {
        SubjectPermissions permissions = new SubjectPermissions(security.permissionsOf(caller));
        RegistryDecision decision = api.handle(request, state, losses.get(), permissions, System.currentTimeMillis());
        RegistryResponse response = decision.response();
        if (decision.records().isEmpty()) {
            return new Proposal(new Decided(response, false, permissions.denialBehind(response)), List.of(), state);
        }
        RegistryState after = state.apply(decision.records());
        long growthBytes = after.estimatedBytes() - state.estimatedBytes();
        if (growthBytes > 0
                && after.estimatedBytes() > memory.limit().bytes()
                && !request.method().equals("DELETE")) {
            String reason =
                    String.valueOf(memory.reject("The change", growthBytes).getMessage());
            return new Proposal(new Decided(RegistryResponse.error(422, reason), false, null), List.of(), state);
        }
        return new Proposal(new Decided(response, true, null), decision.records(), after);
    }
}
