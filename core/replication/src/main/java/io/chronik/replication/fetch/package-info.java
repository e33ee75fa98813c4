/// What a follower and its leader tell each other, and what can keep the follower from going on.
@NullMarked
package io.chronik.replication.fetch;

import org.jspecify.annotations.NullMarked;
