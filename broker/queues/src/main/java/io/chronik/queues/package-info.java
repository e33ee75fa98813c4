/// Share groups as work queues, as a feature of the server.
@NullMarked
package io.chronik.queues;

import org.jspecify.annotations.NullMarked;
