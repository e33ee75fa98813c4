package io.chronik.bench.cases;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.broker.Directories;
import io.chronik.bench.load.HttpCalls;
import io.chronik.bench.load.Measured;
import io.chronik.bench.query.IcebergMeasurement;
import io.chronik.bench.query.QueriedNode;
import io.chronik.bench.query.SearchMeasurement;
import io.chronik.bench.query.SqlMeasurement;
import io.chronik.bench.query.VectorMeasurement;
import io.chronik.net.transport.ReservedPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// SQL, search and Iceberg tables on one node with its default settings.
///
/// @param records the size of the topics; the one with vectors has a hundredth of it
public record Queries(int records) {
    public static final int FULL_RECORDS = 5_000_000;

    public static final String SQL = "sql-group-by";
    public static final String TEXT = "search-text";
    public static final String VECTORS = "search-vectors";
    public static final String ICEBERG_WRITE = "iceberg-write";
    public static final String ICEBERG_MEMORY = "iceberg-memory";
    public static final String ICEBERG_DELAY = "iceberg-delay";
    public static final String ICEBERG_PRODUCERS = "iceberg-producers";
    public static final String ICEBERG_COMMITS = "iceberg-commits";

    private interface Measurement {
        Measured on(QueriedNode node, double startSeconds) throws Exception;
    }

    private interface IcebergPart {
        Measured of(IcebergMeasurement measurement) throws Exception;
    }

    void addTo(List<Case> cases, List<String> brokers) {
        cases.add(new Case.Lifecycle(
                SQL, brokers, 3, onNode((node, start) -> new SqlMeasurement(node, records, start).run())));
        cases.add(
                new Case.Lifecycle(TEXT, brokers, 1, onNode((node, _) -> new SearchMeasurement(node, records).run())));
        cases.add(new Case.Lifecycle(
                VECTORS, brokers, 1, onNode((node, _) -> new VectorMeasurement(node, records / 100).run())));
        cases.add(new Case.Lifecycle(ICEBERG_WRITE, brokers, 1, withStore(IcebergMeasurement::write)));
        cases.add(new Case.Lifecycle(ICEBERG_MEMORY, brokers, 1, withStore(IcebergMeasurement::memory)));
        cases.add(new Case.Lifecycle(ICEBERG_DELAY, brokers, 1, withStore(IcebergMeasurement::delay)));
        cases.add(new Case.Lifecycle(ICEBERG_PRODUCERS, brokers, 1, withStore(IcebergMeasurement::producers)));
        cases.add(new Case.Lifecycle(ICEBERG_COMMITS, brokers, 1, withStore(IcebergMeasurement::commits)));
    }

    private Case.LifecycleRun withStore(IcebergPart part) {
        return (recipe, work) -> {
            Path store = work.resolve("iceberg-store");
            Directories.delete(store);
            try {
                return onNode((node, _) -> part.of(new IcebergMeasurement(node, records)))
                        .of(
                                recipe.with(Map.of(
                                        "chronik.storage.url", store.toUri().toString())),
                                work);
            } finally {
                Directories.delete(store);
            }
        };
    }

    private static Case.LifecycleRun onNode(Measurement measurement) {
        return (recipe, work) -> {
            try (ReservedPort port = ReservedPort.onLoopback()) {
                String address = "127.0.0.1:" + port.handOver().getPort();
                try (BrokerCluster cluster =
                        BrokerCluster.start(recipe.with(Map.of("chronik.http.listener", address)), work, 1)) {
                    double startSeconds = FirstContact.awaitMetadata(cluster.node(1));
                    try (QueriedNode node = new QueriedNode(cluster.target(), new HttpCalls(address), work)) {
                        return measurement.on(node, startSeconds);
                    }
                }
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        };
    }
}
