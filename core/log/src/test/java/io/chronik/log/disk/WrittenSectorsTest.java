package io.chronik.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WrittenSectorsTest {
    private final WrittenSectors sectors = new WrittenSectors();

    private boolean isOverwrite(long from, long to) {
        sectors.onWritten(from, to);
        boolean isSynced = sectors.isSynced(sectors.changes());
        sectors.onSynced(sectors.changes());
        return isSynced;
    }

    @Test
    void onlyAWriteWithinEarlierOnesIsAnOverwrite() {
        assertThat(isOverwrite(1024, 2048)).isFalse();
        assertThat(isOverwrite(1024, 2048)).isTrue();
        assertThat(isOverwrite(1536, 2560)).isFalse();
        assertThat(isOverwrite(512, 1536)).isFalse();
        assertThat(isOverwrite(512, 2560)).isTrue();
        sectors.onTruncated();
        sectors.onSynced(sectors.changes());
        assertThat(isOverwrite(512, 1024)).isFalse();
    }

    @Test
    void aWriteDuringAnFsyncNeedsItsOwn() {
        sectors.onWritten(0, 512);
        long atFsync = sectors.changes();
        sectors.onWritten(512, 1024);

        sectors.onSynced(atFsync);

        assertThat(sectors.isSynced(sectors.changes())).isFalse();
    }
}
