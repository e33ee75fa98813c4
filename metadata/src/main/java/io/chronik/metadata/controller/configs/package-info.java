@NullMarked
package io.chronik.metadata.controller.configs;

import org.jspecify.annotations.NullMarked;
