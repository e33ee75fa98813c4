package io.chronik.api;

import io.chronik.host.isolation.FeatureFailure;
import io.chronik.host.isolation.FeatureGuard;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The problems that features report about this node. `chronik health` and the console show them as findings,
/// and the metrics count them. Thread-safe.
public final class HealthChecks {
    /// The read-only setting through which DescribeConfigs reports the findings, one per line.
    public static final String SETTING = "chronik.health.findings";

    private record Check(FindingKind kind, Supplier<List<String>> findings) {}

    private final List<Check> checks;
    private final FeatureGuard guard;

    public HealthChecks() {
        this(new CopyOnWriteArrayList<>(), FeatureGuard.REQUIRED);
    }

    private HealthChecks(List<Check> checks, FeatureGuard guard) {
        this.checks = checks;
        this.guard = guard;
    }

    public HealthChecks guardedBy(FeatureGuard feature) {
        return new HealthChecks(checks, feature);
    }

    /// `check` returns one sentence for each current problem: what is wrong, and what to do about it. It is called
    /// on any thread, for each scrape and whenever a client describes this node's configuration, so it must be
    /// quick.
    public void add(FindingKind kind, Supplier<List<String>> check) {
        checks.add(new Check(kind, guard.isOptional() ? () -> guarded(check) : check));
    }

    /// Adds a check of the kind [FindingKind#FEATURE].
    public void add(Supplier<List<String>> check) {
        add(FindingKind.FEATURE, check);
    }

    private List<String> guarded(Supplier<List<String>> check) {
        try {
            return guard.isDisabled() ? List.of() : check.get();
        } catch (Throwable failure) {
            FeatureFailure told = guard.onRequestFailed(failure);
            return told.isDisabled() ? List.of() : List.of(String.valueOf(told.getMessage()));
        }
    }

    /// The first `maxCount` findings, and one that counts the rest, such as "3 more " + `rest`.
    public static List<String> firstOf(List<String> findings, int maxCount, String rest) {
        if (findings.size() <= maxCount) return findings;
        return Stream.concat(
                        findings.stream().limit(maxCount), Stream.of((findings.size() - maxCount) + " more " + rest))
                .toList();
    }

    public List<String> findings() {
        return checks.stream().flatMap(check -> check.findings.get().stream()).toList();
    }

    public int count(FindingKind kind) {
        return checks.stream()
                .filter(check -> check.kind == kind)
                .mapToInt(check -> check.findings.get().size())
                .sum();
    }
}
