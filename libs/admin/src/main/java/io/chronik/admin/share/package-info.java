/// Share groups as the command line and the console show them: what Kafka's protocol tells about a group, joined
/// with the queue status that Chronik gathers from the partitions' leaders.
///
/// Start reading at [ShareGroupReader]. [QueueStatusRequest] is the protocol extension behind it.
@NullMarked
package io.chronik.admin.share;

import org.jspecify.annotations.NullMarked;
