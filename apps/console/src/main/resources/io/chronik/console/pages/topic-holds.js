// What keeps a topic's records from retention and compaction.
import { pathOf, useData } from "../api.js";
import { oneLine, time } from "../format.js";
import { List } from "../list.js";
import { counted, sized, Stack } from "../parts.js";
import { tags, view } from "../view.js";

const { h2 } = tags;

/** Shows the holds on the topic, if there are any. */
export const TopicHolds = view(({ name }) => {
  const holds = useData(pathOf("topic", name, "/holds")).data?.holds ?? [];
  if (holds.length === 0) return null;
  return Stack(
    h2("Holds"),
    List(
      "Holds",
      holds,
      [
        ["Partition", ({ partition }) => partition, null, "partition"],
        ["Held for", ({ kind }) => kind.replaceAll("_", " "), null, "kind"],
        ["Holder", ({ holder }) => oneLine(holder) || "–", "wrap", "holder"],
        counted("From offset", "fromOffset"),
        sized("Size", "sizeBytes"),
        sized("Expired", "expiredBytes"),
        ["Until (UTC)", ({ untilMs }) => (untilMs ? time(untilMs) : "–"), null, "untilMs"],
      ],
      { id: "holds" },
    ),
  );
});
