/// SQL over topics.
@NullMarked
package io.chronik.sql;

import org.jspecify.annotations.NullMarked;
