package io.chronik.host.lane;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadCountsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        # cores, heap in MiB, peer loops, workers, request threads
              1,         256,          1,       2,               2
              2,       6_000,          1,       2,               2
              4,       6_000,          1,       2,               4
             32,         256,          8,      16,               4
             32,       4_096,          8,      16,               8
            256,      30_000,         16,      16,              16
        """)
    void poolsGrowWithTheCoresAsFarAsTheHeapAllows(int cores, long heapMib, int peerLoops, int workers, int requests) {
        assertThat(new ThreadCounts(cores, heapMib << 20))
                .returns(peerLoops, ThreadCounts::peerLoops)
                .returns(workers, ThreadCounts::workers)
                .returns(requests, ThreadCounts::requestThreads);
    }
}
