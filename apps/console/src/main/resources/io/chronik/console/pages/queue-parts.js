// The tables of groups and the columns for a queue's records, which several pages show.
import { count, some, span } from "../format.js";
import { counted, Loaded, Pager, Table, Toned } from "../parts.js";
import { tags } from "../view.js";
import { GroupLink } from "./lag.js";

const { h2 } = tags;
const inState = (title, state) => [title, ({ records }) => count(records?.[state]), "number"];

/** The columns for `rows` with records by state. Rare states appear only if some row has such records. */
export function recordColumns(rows) {
  const ifAny = (title, state) => rows.some(({ records }) => records?.[state] > 0) && inState(title, state);
  return [
    inState("Waiting", "waiting"),
    inState("In flight", "inFlight"),
    inState("Backing off", "backingOff"),
    inState("Delayed", "delayed"),
    ifAny("Blocked by key", "blockedByKey"),
    ifAny("Dead-lettering", "deadLettering"),
    inState("Dead", "dead"),
    ["Oldest", ({ lagSeconds }) => span(lagSeconds), "number"],
  ];
}

function State({ state, stalled, unavailable }) {
  if (unavailable > 0) return Toned("bad", `${state}; no figures for ${some(unavailable, "partition")}`);
  return stalled > 0 ? Toned("bad", `${state}; ${some(stalled, "partition")} stalled`) : state;
}

const ShareGroupTable = (groups, withTopics) =>
  Table("Share groups", groups, [
    ["Name", GroupLink, "wrap"],
    ["State", State],
    counted("Members", "members"),
    ...recordColumns(groups),
    withTopics && ["Topics", ({ topics }) => topics.join(", "), "wrap"],
  ]);

/** Shows a page of consumer groups and one of share groups, both results of `useData`, with one pager for the two. */
export function GroupTables({ consumer, share, consumerTable, withTopics, query }) {
  const hasShare = share.data?.groups.length > 0;
  const hidesConsumer = hasShare && !consumer.error && consumer.data?.groups.length === 0;
  return [
    !hidesConsumer && [hasShare && h2("Consumer groups"), Loaded(consumer, ({ groups }) => consumerTable(groups))],
    (hasShare || (share.error && !consumer.error)) && [
      h2("Share groups"),
      Loaded(share, ({ groups }) => ShareGroupTable(groups, withTopics)),
    ],
    consumer.data && Pager(Math.max(consumer.data.total, share.data?.total ?? 0), query),
  ];
}
