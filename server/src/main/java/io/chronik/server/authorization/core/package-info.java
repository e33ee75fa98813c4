@NullMarked
package io.chronik.server.authorization.core;

import org.jspecify.annotations.NullMarked;
