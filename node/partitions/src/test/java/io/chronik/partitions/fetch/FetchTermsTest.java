package io.chronik.partitions.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.requests.FetchRequest;
import org.junit.jupiter.api.Test;

class FetchTermsTest {
    private static final int MIB = 1 << 20;

    private static FetchTerms terms(int minBytes, int maxBytes, int nodeMaxBytes) {
        FetchRequestData data = new FetchRequestData().setMinBytes(minBytes).setMaxBytes(maxBytes);
        return FetchTerms.of(new FetchRequest(data, (short) 17), nodeMaxBytes, ReadPermissions.ALL);
    }

    private static int maxBytes(int minBytes, int maxBytes, int nodeMaxBytes) {
        return terms(minBytes, maxBytes, nodeMaxBytes).maxBytes();
    }

    @Test
    void nobodyWaitsForMoreThanFits() {
        assertThat(terms(10 * MIB, MIB, 55 * MIB).minBytes()).isEqualTo(MIB);
        assertThat(terms(10 * MIB, 50 * MIB, 2 * MIB).minBytes()).isEqualTo(2 * MIB);
    }

    @Test
    void whoLetsNothingFitWaitsForTheOneBatchThatIsGivenAnyway() {
        for (int maxBytes : new int[] {0, -1, Integer.MIN_VALUE}) {
            assertThat(terms(1, maxBytes, 55 * MIB).minBytes()).isEqualTo(1);
            assertThat(terms(0, maxBytes, 55 * MIB).minBytes()).isZero();
            assertThat(maxBytes(1, maxBytes, 55 * MIB)).isZero();
        }
    }

    @Test
    void aResponseIsNoLongerThanASendBufferHolds() {
        assertThat(maxBytes(1, 50 * MIB, 55 * MIB)).isEqualTo(4 * MIB);
    }

    @Test
    void whatTheClientWaitsForFitsInTheResponse() {
        assertThat(maxBytes(10 * MIB, 50 * MIB, 55 * MIB)).isEqualTo(10 * MIB);
    }

    @Test
    void onlyALargeResponseThatSatisfiesTheClientIsFullBeforeItsLimit() {
        assertThat(terms(1, 50 * MIB, 55 * MIB).isFull(4 * MIB - 100_000)).isTrue();
        assertThat(terms(1, 50 * MIB, 55 * MIB).isFull(3 * MIB)).isFalse();
        assertThat(terms(1, MIB, 55 * MIB).isFull(MIB - 100)).isFalse();
        assertThat(terms(10 * MIB, 50 * MIB, 55 * MIB).isFull(10 * MIB - 100)).isFalse();
    }

    @Test
    void theClientAndTheNodeMayWantLess() {
        assertThat(maxBytes(10 * MIB, MIB, 55 * MIB)).isEqualTo(MIB);
        assertThat(maxBytes(10 * MIB, 50 * MIB, 2 * MIB)).isEqualTo(2 * MIB);
    }
}
