@NullMarked
package io.chronik.server.net.listener;

import org.jspecify.annotations.NullMarked;
