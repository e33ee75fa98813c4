/// Validates JSON against a linked schema with networknt, under a work budget. Start reading at [GraphValidator].
@NullMarked
package io.chronik.schemas.json.validation;

import org.jspecify.annotations.NullMarked;
