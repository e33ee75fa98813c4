// The tables of groups and the columns for a queue's records, which several pages show.
import { pathOf } from "../api.js";
import { count, some, span } from "../format.js";
import { List, useList } from "../list.js";
import { counted, Loaded, rated, timed, Toned } from "../parts.js";
import { tags, view } from "../view.js";
import { GroupLink, Trend } from "./lag.js";

const { h2 } = tags;
const TOPICS_SHOWN = 5;

/** A group or a partition with its records by state, unless some are unavailable. */
export const withCounts = (row) => (row.unavailable ? row : { ...row, ...row.records });

/** The columns for `rows` from `withCounts`. Rare states appear only if some row has such records. */
export function recordColumns(rows) {
  const ifAny = (title, state) => rows.some((row) => row[state] > 0) && counted(title, state);
  return [
    counted("Waiting", "waiting"),
    counted("In flight", "inFlight"),
    counted("Backing off", "backingOff"),
    counted("Delayed", "delayed"),
    ifAny("Blocked by key", "blockedByKey"),
    ifAny("Dead-lettering", "deadLettering"),
    counted("Dead", "dead"),
    timed("Oldest", "lagSeconds"),
  ];
}

function State({ state, stalled, unavailable }) {
  if (unavailable > 0) return Toned("bad", `${state}; no figures for ${some(unavailable, "partition")}`);
  return stalled > 0 ? Toned("bad", `${state}; ${some(stalled, "partition")} stalled`) : state;
}

function topicNames(topics) {
  const names = [...new Set(topics)];
  const more = names.length - TOPICS_SHOWN;
  return names.slice(0, TOPICS_SHOWN).join(", ") + (more > 0 ? ` and ${count(more)} more` : "");
}

const GROUP_COLUMNS = [
  ["Name", GroupLink, "wrap", "name"],
  ["State", State, null, "state"],
  counted("Members", "members"),
];

const ConsumerGroups = ({ groups, progress, total }, topic, empty) =>
  List(
    "Consumer groups",
    groups.map((group, at) => ({ ...group, ...progress[at] })),
    [
      ...GROUP_COLUMNS,
      topic && ["Partitions", ({ partitions }) => count(partitions), "number"],
      rated("Records out", "recordsOut"),
      counted("Lag", "lag"),
      ["Time lag", ({ lagSeconds }) => span(lagSeconds), "number"],
      !topic && ["Trend", Trend],
      !topic && ["Topics", ({ partitions }) => topicNames(partitions.map((each) => each.topic)), "wrap"],
    ],
    { total, order: "name", empty },
  );

function ShareGroups({ groups, total }, topic) {
  const rows = groups.map(withCounts);
  return List(
    "Share groups",
    rows,
    [...GROUP_COLUMNS, ...recordColumns(rows), !topic && ["Topics", ({ topics }) => topicNames(topics), "wrap"]],
    { id: "share", total, order: "name" },
  );
}

/** Lists the consumer groups and the share groups of a `topic`, or of all. */
export const GroupTables = view(({ topic, filter, empty }) => {
  const path = (kind) => (topic ? pathOf("topic", topic, `/${kind}`) : kind);
  const consumer = useList(path("groups"), { filter });
  const share = useList(path("share-groups"), { filter }, "share");
  const hasShare = share.data?.total > 0;
  const hidesConsumer = hasShare && !consumer.error && consumer.data?.total === 0;
  return [
    !hidesConsumer && [
      hasShare && h2("Consumer groups"),
      Loaded(consumer, (data) => ConsumerGroups(data, topic, empty)),
    ],
    (hasShare || (share.error && !consumer.error)) && [
      h2("Share groups"),
      Loaded(share, (data) => ShareGroups(data, topic)),
    ],
  ];
});
