@NullMarked
package io.chronik.server.api.configs;

import org.jspecify.annotations.NullMarked;
