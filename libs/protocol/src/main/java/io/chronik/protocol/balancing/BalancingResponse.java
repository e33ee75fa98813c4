package io.chronik.protocol.balancing;

import java.util.Optional;

/// The status after the request, and the plan if the request made one.
public record BalancingResponse(BalancingStatus status, Optional<MovesPlan> plan) {}
