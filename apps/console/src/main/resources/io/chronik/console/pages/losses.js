import { useData } from "../api.js";
import { time } from "../format.js";
import { Loaded, Soft, Stack, Table } from "../parts.js";
import { tags, view } from "../view.js";

const { h2 } = tags;

const COLUMNS = [
  ["Time (UTC)", ({ timeMs }) => time(timeMs)],
  ["Cause", ({ cause }) => cause],
  ["Partition", ({ topic, partition }) => (topic == null ? "All" : `${topic}-${partition}`)],
  ["Effect", ({ effect }) => effect, "wrap"],
];
const NEWEST = 50;

/** The newest events that may have lost records, on the page of nodes. */
export const Losses = view(() =>
  Stack(
    h2("Lost records"),
    Loaded(useData("losses"), ({ events }) => [
      Table("Lost records", events.slice(-NEWEST).reverse(), COLUMNS, { empty: "No loss is recorded." }),
      events.length > NEWEST && Soft(`These are the newest of ${events.length}. chronik cluster losses lists all.`),
    ]),
  ),
);
