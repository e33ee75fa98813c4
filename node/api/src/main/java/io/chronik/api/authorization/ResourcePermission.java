package io.chronik.api.authorization;

/// A permission on one named resource, such as READ on the topic `orders`.
public record ResourcePermission(Permission permission, String name) {}
