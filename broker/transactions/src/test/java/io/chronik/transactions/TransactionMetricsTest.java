package io.chronik.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.metrics.NodeMetrics;
import io.chronik.transactions.coordinator.TransactionMeter.Count;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TransactionMetricsTest {
    @Test
    void transactionsAreCountedUnderKafkasNamesWhereThereAreAny() throws IOException {
        // Given
        TransactionMetrics transactions = new TransactionMetrics();
        NodeMetrics metrics = new NodeMetrics(Optional::empty);
        metrics.register(transactions);

        // When
        transactions.add(Count.STARTED, 5);
        transactions.increment(Count.COMMITTED);
        transactions.increment(Count.ABORTED);
        transactions.increment(Count.TIMED_OUT);
        transactions.add(Count.MARKERS_WAITING, 4);
        transactions.add(Count.MARKERS_WAITING, -1);
        transactions.increment(Count.MARKERS_RETRIED);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.scrape().writeTo(out);

        // Then
        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .contains(
                        "chronik_transactions_open 0.0",
                        "chronik_transactions_started_total 5.0",
                        "chronik_transactions_committed_total 1.0",
                        "chronik_transactions_aborted_total 1.0",
                        "chronik_transactions_timed_out_total 1.0",
                        "chronik_transaction_markers_waiting 3.0",
                        "chronik_transaction_markers_retried_total 1.0",
                        "kafka_coordinator_transaction_transactionmarkerchannelmanager_unknowndestinationqueuesize 0.0",
                        "kafka_coordinator_transaction_transactionmarkerchannelmanager_logappendretryqueuesize 0.0",
                        "kafka_server_transaction_coordinator_metrics_partition_load_time_max NaN",
                        "kafka_server_transaction_coordinator_metrics_partition_load_time_avg NaN");
    }
}
