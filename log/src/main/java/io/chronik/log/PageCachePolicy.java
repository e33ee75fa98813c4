package io.chronik.log;

import io.chronik.log.config.LogSettings;
import io.chronik.log.file.DirectTail;
import io.chronik.log.file.DirectTailPolicy;
import io.chronik.log.file.DirectTails;
import io.chronik.log.file.UnreadPages;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a log that nobody reads out of the page cache: a busy one is written past it ([DirectTailPolicy]), of others
/// the
/// pages are given back ([UnreadPages]). On the owner's lane.
final class PageCachePolicy {
    private static final Logger LOG = LoggerFactory.getLogger(PageCachePolicy.class);

    private final LogContext home;
    private final DirectTails tails;
    private final UnreadPages unread = new UnreadPages();
    private final DirectTailPolicy choice;

    PageCachePolicy(LogContext home) {
        this.home = home;
        this.tails = home.services().tails();
        this.choice = new DirectTailPolicy(tails.limits());
    }

    UnreadPages unread() {
        return unread;
    }

    void onSynced(LogSyncTask done, LogSettings settings, long nowMs) {
        if (done.segments().isEmpty()) return;
        Segment last = done.segments().getLast();
        boolean read = unread.isRead();
        if (read) choice.onRead(nowMs);
        Optional<UnreadPages.Part> part = unread.onDurable(last.baseOffset(), last.fileSyncedTo());
        DirectTail tail = last.file().tail();
        if (tail != null && tail.holds()) {
            tails.onDurable(tail, done.end().position());
            if (read) tails.endSoon(last.file());
            return;
        }
        if (part.isPresent()) dropCached(last, part.get());
        if (tail == null && last.isOpen() && !last.isDeleted() && choice.begins(done.bytes(), settings, nowMs)) {
            tails.begin(last.file(), done.end().position(), last.sizeBytes());
        }
    }

    private void dropCached(Segment segment, UnreadPages.Part part) {
        home.services().background().execute(() -> {
            try {
                home.disk().dropCached(segment.file().path(), part.from(), part.to());
            } catch (IOException e) {
                LOG.atDebug().addKeyValue("partition", home.id()).setCause(e).log("page cache not dropped");
            }
        });
    }
}
