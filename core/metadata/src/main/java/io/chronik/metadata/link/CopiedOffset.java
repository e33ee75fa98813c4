package io.chronik.metadata.link;

/// A group offset that a link has copied, and may replace while it is unchanged. It is recorded before it is
/// committed, so the group has either `offset` or `previous`.
///
/// @param wasUsed whether the group had ever had members in this cluster by then
public record CopiedOffset(long offset, long previous, boolean wasUsed) {
    public static final CopiedOffset FORGOTTEN = new CopiedOffset(-1, -1, false);

    public record Key(String group, String topic, int partition) {}

    public boolean matches(long committed, boolean isUsed) {
        return (committed == offset || committed == previous) && isUsed == wasUsed;
    }
}
