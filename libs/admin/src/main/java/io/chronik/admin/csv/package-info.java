/// The cells of CSV files, which exports and query results share.
@NullMarked
package io.chronik.admin.csv;

import org.jspecify.annotations.NullMarked;
