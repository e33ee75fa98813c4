/// `chronik search`: turns options into a request of Elasticsearch's API, and prints the hits. Start reading at
/// [SearchCommand].
@NullMarked
package io.chronik.cli.search;

import org.jspecify.annotations.NullMarked;
