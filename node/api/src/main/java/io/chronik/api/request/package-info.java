/// Handlers of Kafka requests, and the error codes of their failures.
@NullMarked
package io.chronik.api.request;

import org.jspecify.annotations.NullMarked;
