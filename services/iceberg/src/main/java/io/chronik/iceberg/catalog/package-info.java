/// The built-in catalog: which version of each table is current, and Iceberg's REST API to read that.
@NullMarked
package io.chronik.iceberg.catalog;

import org.jspecify.annotations.NullMarked;
