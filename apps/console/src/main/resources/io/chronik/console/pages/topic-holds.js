// What keeps a topic's records from retention and compaction.
import { pathOf, useData } from "../api.js";
import { bytes, oneLine, time } from "../format.js";
import { counted, Stack, Table } from "../parts.js";
import { tags, view } from "../view.js";

const { h2 } = tags;

/** Shows the holds on `partitions`, if there are any. */
export const TopicHolds = view(({ name, partitions }) => {
  const shown = new Set(partitions.map(({ partition }) => partition));
  const all = useData(pathOf("topic", name, "/holds")).data?.holds ?? [];
  const holds = all.filter(({ partition }) => shown.has(partition));
  if (holds.length === 0) return null;
  return Stack(
    h2("Holds"),
    Table("Holds", holds, [
      ["Partition", ({ partition }) => partition],
      ["Held for", ({ kind }) => kind.replaceAll("_", " ")],
      ["Holder", ({ holder }) => oneLine(holder) || "–", "wrap"],
      counted("From offset", "fromOffset"),
      ["Size", ({ sizeBytes }) => bytes(sizeBytes), "number"],
      ["Expired", ({ expiredBytes }) => bytes(expiredBytes), "number"],
      ["Until (UTC)", ({ untilMs }) => (untilMs ? time(untilMs) : "–")],
    ]),
  );
});
