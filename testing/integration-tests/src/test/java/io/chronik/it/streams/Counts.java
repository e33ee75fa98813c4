package io.chronik.it.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/// Follows the committed word counts in a topic. A count that is not higher than the previous one for its word is
/// an error, because it shows that work was done twice.
final class Counts implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final KafkaConsumer<String, String> consumer;
    private final Map<String, Long> last = new HashMap<>();
    private long sum;

    Counts(Node node, String topic, int partitions) {
        this.consumer = Clients.consumer(node, "isolation.level", "read_committed");
        List<TopicPartition> all = java.util.stream.IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        consumer.assign(all);
        consumer.seekToBeginning(all);
    }

    /// Reads until so many words have been counted in all.
    void awaitSum(long atLeast, Supplier<String> details) {
        long deadlineNs = System.nanoTime() + LIMIT.toNanos();
        while (sum < atLeast) {
            assertThat(System.nanoTime())
                    .as(() -> sum + " of " + atLeast + " words counted\n" + details.get())
                    .isLessThan(deadlineNs);
            consumer.poll(Duration.ofMillis(200)).forEach(this::add);
        }
    }

    /// Reads to the end, and returns the last count of each word.
    Map<String, Long> atEnd() {
        Clients.readOn(consumer, this::add);
        return last;
    }

    private void add(ConsumerRecord<String, String> record) {
        long count = Long.parseLong(record.value());
        Long before = last.put(record.key(), count);
        long known = before == null ? 0 : before;
        assertThat(count).as("count of %s after %d", record.key(), known).isGreaterThan(known);
        sum += count - known;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
