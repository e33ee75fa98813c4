package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class DeletedTopicNamesTest {
    private static final Uuid FIRST = new Uuid(1, 1);
    private static final Uuid SECOND = new Uuid(2, 2);

    @Test
    void aRestoredTopicInheritsProducersOnlyFromAnotherOfItsName() {
        DeletedTopicNames names = new DeletedTopicNames();
        names.add("orders", FIRST);
        assertThat(names.isReplacedBy("orders", FIRST)).isFalse();
        assertThat(names.isReplacedBy("orders", SECOND)).isTrue();

        names.add("orders", SECOND);

        assertThat(List.of(FIRST, SECOND)).allMatch(id -> names.isReplacedBy("orders", id));
    }
}
