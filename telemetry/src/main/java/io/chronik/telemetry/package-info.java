/// Client metrics (KIP-714), as a feature of the server.
@NullMarked
package io.chronik.telemetry;

import org.jspecify.annotations.NullMarked;
