package io.chronik.server.authorization;

/// A right on one resource, which somebody needs.
public record ResourcePermission(Permission permission, String name) {}
