@NullMarked
package io.chronik.server.api.cluster;

import org.jspecify.annotations.NullMarked;
