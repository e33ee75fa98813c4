package io.chronik.admin.record;

import java.util.Optional;

/// Why a filter probably does not find what its author meant, in full sentences. `filter` is a corrected one to try.
public record FilterHint(String text, Optional<String> filter) {}
