@NullMarked
package io.chronik.server.api.records;

import org.jspecify.annotations.NullMarked;
