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

/// Keeps a log that nobody reads out of the page cache. A busy log switches to direct I/O ([DirectTailPolicy]), and
/// any other log has its durable pages dropped ([UnreadPages]). Owned by the log's lane.
final class PageCachePolicy {
    private static final Logger LOG = LoggerFactory.getLogger(PageCachePolicy.class);

    private final LogContext context;
    private final DirectTails tails;
    private final UnreadPages unread = new UnreadPages();
    private final DirectTailPolicy tailPolicy;

    PageCachePolicy(LogContext context) {
        this.context = context;
        this.tails = context.services().tails();
        this.tailPolicy = new DirectTailPolicy(tails.limits());
    }

    UnreadPages unread() {
        return unread;
    }

    void onSynced(LogSyncTask done, LogSettings settings, long nowMs) {
        if (done.segments().isEmpty()) return;
        Segment last = done.segments().getLast();
        boolean read = unread.isRead();
        if (read) tailPolicy.onRead(nowMs);
        Optional<UnreadPages.Part> part = unread.onDurable(last.baseOffset(), last.fileSyncedTo());
        DirectTail tail = last.file().tail();
        if (tail != null && tail.holds()) {
            tails.onDurable(tail, done.end().position());
            if (read) tails.endSoon(last.file());
            return;
        }
        if (part.isPresent()) dropCached(last, part.get());
        if (tail == null && last.isOpen() && !last.isDeleted() && tailPolicy.begins(done.bytes(), settings, nowMs)) {
            tails.begin(last.file(), done.end().position(), last.sizeBytes());
        }
    }

    private void dropCached(Segment segment, UnreadPages.Part part) {
        context.services().background().execute(() -> {
            try {
                context.disk().dropCached(segment.file().path(), part.from(), part.to());
            } catch (IOException e) {
                LOG.atDebug()
                        .addKeyValue("partition", context.id())
                        .setCause(e)
                        .log("could not drop pages from the page cache");
            }
        });
    }
}
