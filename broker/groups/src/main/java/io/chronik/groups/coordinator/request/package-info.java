/// What is checked and corrected in a request before Kafka's coordinator sees it.
@NullMarked
package io.chronik.groups.coordinator.request;

import org.jspecify.annotations.NullMarked;
