/// Searching for records, forwards or backwards and in bounded memory, and the filter language that the console and
/// `chronik consume` share. Records come from a [PartitionSource], which [LeaderClient] implements with Fetch
/// requests. Every reader of a topic builds those with [LeaderRequest], and [BatchDecoder] decodes their batches.
///
/// Start reading at [Search] for paging, or at [Filter] for the language.
@NullMarked
package io.chronik.admin.record;

import org.jspecify.annotations.NullMarked;
