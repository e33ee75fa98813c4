/// Reads JSON in place, as positions in a byte array, so that a scan pays only for the fields that it needs.
@NullMarked
package io.chronik.sql.table.json;

import org.jspecify.annotations.NullMarked;
