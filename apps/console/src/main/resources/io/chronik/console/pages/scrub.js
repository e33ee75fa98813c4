import { change, useData } from "../api.js";
import { bytes, chronik, time } from "../format.js";
import { Action, needs, Opener } from "../forms.js";
import { counted, Loaded, Row, Soft, Stack, Table, Toned } from "../parts.js";
import { tags, view } from "../view.js";

const { h2 } = tags;

const Scrubs = (nodes) =>
  Table("Scrubs", nodes, [
    ["Node", ({ node }) => node],
    ["Scrub", (node) => (node.running ? `${bytes(node.doneBytes)} of ${bytes(node.totalBytes)}` : "Idle")],
    ["Last completed (UTC)", ({ completedMs }) => (completedMs == null ? "Never" : time(completedMs))],
    counted("Damaged ranges", "damagedRanges"),
    counted("Repaired", "repairedRanges"),
    ["Fetched", ({ transferredBytes }) => bytes(transferredBytes), "number"],
  ]);

const Damage = (ranges) =>
  Table("Damaged records", ranges, [
    ["Partition", ({ topic, partition }) => `${topic}-${partition}`],
    ["Offsets", ({ firstOffset, lastOffset }) => `${firstOffset} to ${lastOffset}`],
    ["Node", ({ node }) => node],
    ["State", ({ state }) => Toned(state === "repairing" ? "warn" : "bad", state)],
  ]);

const Start = () =>
  Action(
    {
      title: "Scrub all nodes",
      verb: "Start the scrub",
      act: () => change("PUT", "scrub"),
      command: chronik("scrub start"),
    },
    Soft("Each node verifies its records on disk at a limited rate, and repairs what is damaged."),
  );

/** The scrubber's section of the page of nodes. */
export const Scrub = view(({ query, session, may }) =>
  Stack(
    h2("Scrubs and repairs"),
    Loaded(useData("scrub"), ({ nodes, damage, silentNodes }) => [
      Scrubs(nodes),
      silentNodes.length > 0 && Soft(`No response from node ${silentNodes.join(", ")}.`),
      damage.length > 0 && Damage(damage),
      Row(Opener("Scrub now", "scrub", undefined, needs(session, "ALTER", may))),
    ]),
    query.do === "scrub" && Start(),
  ),
);
