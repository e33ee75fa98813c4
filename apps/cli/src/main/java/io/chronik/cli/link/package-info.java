/// `chronik link`: creating, watching, verifying and promoting cluster links. The nodes make all decisions; these
/// commands read the source's properties file, send one request and print the response.
@NullMarked
package io.chronik.cli.link;

import org.jspecify.annotations.NullMarked;
