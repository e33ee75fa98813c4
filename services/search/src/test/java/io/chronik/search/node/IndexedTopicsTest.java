package io.chronik.search.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class IndexedTopicsTest {
    @Test
    void onlyATopicWithSearchMakesTheIndexesBeListedAgain() {
        ClusterImage one = ClusterImage.EMPTY.apply(create(1, SearchConfig.ENABLE));

        assertThat(IndexedTopics.mayDiffer(one, one.apply(create(2, "preallocate"))))
                .isFalse();
        assertThat(IndexedTopics.mayDiffer(one, one.apply(create(2, SearchConfig.ENABLE))))
                .isTrue();
        assertThat(IndexedTopics.mayDiffer(one, one.apply(new Command.DeleteTopic(new Uuid(7, 1)))))
                .isTrue();
    }

    private static Command create(int id, String setting) {
        var partitions = List.of(new PartitionImage(List.of(1), List.of(1), 1, 0, 0));
        return new Command.CreateTopic("t" + id, new Uuid(7, id), partitions, new TreeMap<>(Map.of(setting, "true")));
    }
}
