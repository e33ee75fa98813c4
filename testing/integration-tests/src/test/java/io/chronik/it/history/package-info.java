/// Every [io.chronik.it.history.Event] against every [io.chronik.it.history.Follower] of a log, on real nodes. Start
/// reading at those two lists. [io.chronik.it.history.Trial] has the order of the steps.
@NullMarked
package io.chronik.it.history;

import org.jspecify.annotations.NullMarked;
