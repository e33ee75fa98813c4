/// ShareFetch and ShareAcknowledge on the wire: the checks that need no state, and their responses.
/// Start reading at [io.chronik.queues.api.ShareApis].
@NullMarked
package io.chronik.queues.api;

import org.jspecify.annotations.NullMarked;
