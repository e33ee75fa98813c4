package io.chronik.admin.schema.migration;

/// Why a subject was not imported, or not completely.
public record Conflict(String subject, String reason) {}
