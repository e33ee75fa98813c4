package io.chronik.harness;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs built test classes without Maven, and prints a [TestReport]. The arguments are a tag expression, and the
/// classes in the order in which they start; `CLASS#METHOD` is one test. Exits with 1 if a test has failed.
///
/// - `-Dcheck.stop.at`: from this second of the epoch on, no further test starts.
/// - `-Dcheck.slow.ms`: a class that takes longer is named.
public final class TestLauncher {
    private TestLauncher() {}

    public static void main(String[] arguments) {
        Instant stopAt = Instant.ofEpochSecond(Long.getLong("check.stop.at", Instant.MAX.getEpochSecond()));
        Duration slow = Duration.ofMillis(Long.getLong("check.slow.ms", Long.MAX_VALUE));
        CancellationToken stop = CancellationToken.create();
        TestReport report = new TestReport(System.out, slow, () -> {
            if (Instant.now().isAfter(stopAt)) stop.cancel();
        });
        DefaultDeadline.apply();
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(Stream.of(arguments)
                                .skip(1)
                                .map(TestLauncher::selector)
                                .toList())
                        .filters(TagFilter.includeTags(arguments[0]))
                        .forExecution()
                        .listeners(report)
                        .cancellationToken(stop)
                        .build());
        // Tests leave threads behind.
        System.exit(report.hasFailures() ? 1 : 0);
    }

    private static DiscoverySelector selector(String name) {
        return name.contains("#") ? DiscoverySelectors.selectMethod(name) : DiscoverySelectors.selectClass(name);
    }
}
