/// Finding records, forwards or backwards and in bounded memory. Start at [Search].
@NullMarked
package io.chronik.admin.record;

import org.jspecify.annotations.NullMarked;
