@NullMarked
package io.chronik.server.api.internal;

import org.jspecify.annotations.NullMarked;
