package io.chronik.registry.api;

/// What the registry reports about itself under `/v1/metadata`.
public record Identity(String clusterId, String version) {}
