package io.chronik.tiers.restore.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.objectstore.MemoryStore;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.SampleImages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicSearchTest {
    private final MemoryStore store = new MemoryStore();
    private final BackupPoints points = new BackupPoints(store);

    @Test
    void aDamagedPointAfterTheTimeIsPassedOver() {
        ClusterImage image = SampleImages.withTopic(SampleImages.empty(), "orders", new Uuid(7, 1), 1);
        for (long takenMs = 100; takenMs <= 200; takenMs += 100)
            points.write(new BackupPoint("old", 1, takenMs, image, Map.of(), BackupPoint.Secrets.NONE), null);
        store.objects().put(points.list().getLast().key(), new byte[64]);

        assertThat(TopicSearch.find(points, "orders", 150).orElseThrow().points())
                .extracting(BackupPoint::timeMs)
                .containsExactly(100L);
    }

    /// The first topic of the name is in the points 100 to 300, and a second one in 400 and 500. Each point is complete
    /// up to 20 ms before it was taken.
    @ParameterizedTest
    @CsvSource({"50,100", "150,200", "190,300", "290,300", "350,300", "450,500", "550,500", "9223372036854775807,500"})
    void findsTheOldestPointWithAllRecordsOfTheTopicThatHadTheName(long timeMs, long pointMs) {
        // Given
        for (long takenMs = 100; takenMs <= 600; takenMs += 100) {
            Uuid id = new Uuid(7, takenMs <= 300 ? 1 : takenMs / 200);
            ClusterImage image =
                    SampleImages.withTopic(SampleImages.empty(), takenMs == 600 ? "other" : "orders", id, 1);
            points.write(
                    new BackupPoint(
                            "old", 1, takenMs, image, Map.of(id, List.of(takenMs - 20)), BackupPoint.Secrets.NONE),
                    null);
        }

        // When
        Optional<BackupPoint> found = TopicSearch.find(points, "orders", timeMs)
                .map(all -> all.points().getLast());

        // Then
        assertThat(found.map(BackupPoint::timeMs)).contains(pointMs);
        assertThat(TopicSearch.find(points, "unknown", timeMs)).isEmpty();
    }
}
