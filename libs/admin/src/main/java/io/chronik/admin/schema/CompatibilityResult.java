package io.chronik.admin.schema;

import java.util.List;

/// The result of a compatibility check. The messages give the reasons, or warnings about a compatible schema.
public record CompatibilityResult(boolean compatible, List<String> messages) {}
