/// Amazon S3 and compatible stores. The AWS SDK finds credentials, signs and retries. Start at [S3Store].
@NullMarked
package io.chronik.objectstore.s3;

import org.jspecify.annotations.NullMarked;
