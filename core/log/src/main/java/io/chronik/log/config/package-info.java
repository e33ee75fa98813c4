/// The settings of the log module, as immutable values. It relies on no other package of the log.
///
/// Start reading at [LogSettings], the topic configs of one log. [LogStoreOptions] has the limits that all logs of
/// a data directory share.
@NullMarked
package io.chronik.log.config;

import org.jspecify.annotations.NullMarked;
