package io.chronik.server.wiring;

import io.chronik.api.ComputedDefaults;
import io.chronik.api.FindingKind;
import io.chronik.api.HealthChecks;
import io.chronik.api.Lifecycle;
import io.chronik.base.Cap;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.host.lane.Lanes;
import io.chronik.net.transport.ReservedPort;
import io.chronik.quorum.startup.FirstStart;
import io.chronik.quorum.startup.IsrReadiness;
import io.chronik.quorum.startup.Readiness;
import io.chronik.quorum.startup.StartChecks;
import io.chronik.server.clock.ClockReport;
import io.chronik.server.clock.ClusterClock;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.metrics.NodeMetrics;
import io.chronik.server.recovery.RecoveryStatus;
import io.chronik.tls.NodeTls;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The first phase: checks that the node can start, configures the features, reads the TLS keys and opens the HTTP
/// port. It writes nothing to disk, so a start that cannot succeed changes nothing.
///
/// @param features those that are enabled
/// @param reservedPorts the port of each client listener, by name; port 0 has been replaced by a free one
public record ConfiguredNode(
        NodeContext context,
        Features features,
        Map<String, ReservedPort> reservedPorts,
        NodeTls tls,
        NodeHttp http,
        NodeMetricsSource metricsSource,
        Readiness readiness,
        FatalFailure fatal,
        FirstStart firstStart) {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredNode.class);

    public static ConfiguredNode configure(
            NodeConfig config,
            Features available,
            Lifecycle lifecycle,
            Readiness readiness,
            Consumer<Throwable> onFatal)
            throws Exception {
        Features features = available.enabledBy(config.settings());
        Map<String, ReservedPort> ports = StartChecks.reservePorts(config, lifecycle::onStop);
        StartChecks.dataDirectory(config);
        FirstStart firstStart = lifecycle.onStop(FirstStart.of(config));
        config.notices().forEach(notice -> LOG.atWarn().log(notice));
        watchCaps();

        FatalFailure fatal = new FatalFailure(onFatal);
        NodeMetricsSource metricsSource = new NodeMetricsSource(config);
        NodeMetrics metrics = new NodeMetrics(metricsSource);
        metrics.register(families -> RecoveryStatus.collect(families, metricsSource.image()));
        // HTTP opens before anything slow and closes last, so that probes can see what the node is waiting for.
        NodeHttp http = lifecycle.onStop(new NodeHttp(config, readiness));
        Lanes lanes = lifecycle.onStop(
                new Lanes((lane, failure) -> fatal.fail("an event on lane " + lane + " failed", failure)));
        ClusterClock clock = ClusterClock.ofThisMachine();
        metrics.register(families -> ClockReport.collect(families, clock));
        NodeContext context = new NodeContext(
                config,
                lanes,
                clock,
                http.router(),
                metrics,
                new HealthChecks(),
                new ComputedDefaults(),
                lifecycle,
                FeatureGuard.REQUIRED);

        features.configure(context);
        NodeTls tls = NodeTls.open(config, lanes, metrics.certificates());
        context.health().add(FindingKind.CERTIFICATE, tls::findings);
        IsrReadiness isr = new IsrReadiness(config.nodeId(), readiness, metricsSource::image);
        http.open(
                new NodeRoutes(metricsSource, metrics, readiness, isr, fatal::hasFailed),
                tls.http(),
                metrics.network());
        http.openRegistry(tls.registry(), metrics.network());
        return new ConfiguredNode(context, features, ports, tls, http, metricsSource, readiness, fatal, firstStart);
    }

    private static void watchCaps() {
        Long seed = Long.getLong(Cap.SEED_PROPERTY);
        if (seed == null) return;
        LOG.atWarn()
                .addKeyValue(Cap.SEED_PROPERTY, seed)
                .log("internal caps are shrunk for a test, so this node is slow; remove the property in production");
    }

    /// The port number of each client listener, by name and in the configured order.
    public Map<String, Integer> ports() {
        Map<String, Integer> ports = new LinkedHashMap<>();
        reservedPorts.forEach((listener, reserved) -> ports.put(listener, reserved.port()));
        return ports;
    }
}
