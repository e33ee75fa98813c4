import { change, useData } from "../api.js";
import { chronik, count } from "../format.js";
import { Action, needs, Opener } from "../forms.js";
import { List } from "../list.js";
import { Command, counted, Loaded, Soft, Stack, Table, Toned } from "../parts.js";
import { tags, view } from "../view.js";
import { Balancing } from "./balancing.js";
import { Disks } from "./disks.js";
import { Losses } from "./losses.js";
import { NODE_FIGURES, NodeLink } from "./node-parts.js";
import { Scrub } from "./scrub.js";

const { h1, h2 } = tags;
const TONES = { active: "good", draining: "warn", fenced: "bad" };

const verbFor = ({ state }) => (state === "draining" ? "Stop draining" : "Drain");

function Stopping({ state, againstStopping }) {
  if (state === "fenced") return Toned("soft", "Already out of service");
  return againstStopping.length ? Toned("warn", `No: ${againstStopping.join("; ")}`) : Toned("good", "Yes");
}

function Drain(node) {
  const cancels = node.state === "draining";
  return Action(
    {
      title: `${verbFor(node)} node ${node.id}`,
      verb: verbFor(node),
      act: () => change(cancels ? "DELETE" : "PUT", `nodes/${node.id}/drain`),
      command: chronik("node drain", String(node.id), cancels && "--cancel"),
    },
    Soft(
      cancels
        ? "The node accepts new replicas again. Moves in progress are reverted, and replicas that have already moved stay where they are."
        : "The node's replicas move to other nodes, and it gets no new ones. A replica stays if every other node already has that partition.",
    ),
  );
}

const Nodes = view(({ query, session }) =>
  Stack(
    h1("Nodes"),
    Loaded(useData("nodes", { live: true }), ({ nodes, may }) => [
      List(
        "Nodes",
        nodes,
        [
          ["Node", NodeLink, null, "id"],
          ["State", ({ state }) => Toned(TONES[state], state), null, "state"],
          ["Quorum", ({ quorum }) => quorum, null, "quorum"],
          counted("Leaders", "leaders"),
          ["In-sync replicas", ({ inSync, replicas }) => `${count(inSync)} of ${count(replicas)}`, "number", "inSync"],
          ...NODE_FIGURES,
        ],
        { order: "id" },
      ),
      Disks(),
      h2("Maintenance"),
      Table("Maintenance", nodes, [
        ["Node", ({ id, rack }) => (rack ? `${id} (${rack})` : id)],
        ["Client listeners", ({ addresses }) => addresses.join(", "), "wrap"],
        ["Safe to stop?", Stopping, "wrap"],
        [
          "Action",
          (node) =>
            Opener(verbFor(node), "drain", node.id, {
              "aria-label": `${verbFor(node)} node ${node.id}`,
              ...needs(session, "ALTER_CONFIGS", may),
            }),
        ],
      ]),
      query.do === "drain" && nodes.filter(({ id }) => String(id) === query.on).map(Drain),
      nodes.length > 1 && Balancing({ query, session, may }),
      Scrub({ query, session, may }),
      Losses(),
    ]),
    Command(`${chronik("node list")}\n${chronik("node disk")}\n${chronik("node check", String(session.node))}`),
  ),
);

export default { path: "nodes", title: "Nodes", key: "n", group: "Cluster", order: 40, list: Nodes };
