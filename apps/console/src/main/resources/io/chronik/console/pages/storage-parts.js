// What the Storage page and a topic's page both show of the object store.
import { pathOf, useData } from "../api.js";
import { bytes, count, oneLine, span } from "../format.js";
import { List } from "../list.js";
import { counted, sized, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags } from "../view.js";

const { a, h2 } = tags;
const NOTABLE_LAG_MS = 60000;

export const UploadLag = (lagMs) => (lagMs >= NOTABLE_LAG_MS ? Toned("warn", span(lagMs / 1000)) : span(lagMs / 1000));

/** Undefined while loading, if the topic does not use the store, or if the user may not describe the cluster. */
export const useTopicStorage = (name, topic) => useData(topic && pathOf("topic", name, "/storage")).data?.topics[0];

export const RemoteSize = ({ remoteBytes, use, problem }) => [
  a({ href: href(["storage"]) }, bytes(remoteBytes)),
  Toned("soft", ` (${use})`),
  problem && Toned("bad", ` ${oneLine(problem)}`),
];

export const PartitionTiers = (partitions) => [
  h2("Object store"),
  List(
    "Object store",
    partitions,
    [
      ["Partition", ({ partition }) => partition, null, "partition"],
      counted("Remote start offset", "remoteStartOffset"),
      counted("Remote end offset", "remoteEndOffset"),
      ["Local start offset", ({ local }) => count(local?.startOffset), "number", ({ local }) => local?.startOffset],
      sized("Remote size", "remoteBytes"),
      sized("Not uploaded", ({ local }) => local?.pendingBytes),
      ["Upload lag", ({ local }) => (local ? UploadLag(local.lagMs) : "–"), "number", ({ local }) => local?.lagMs],
    ],
    { id: "store" },
  ),
];
