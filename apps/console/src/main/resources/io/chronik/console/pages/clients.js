import { chronik, count, oneLine, span } from "../format.js";
import { UrlField } from "../forms.js";
import { List, useList } from "../list.js";
import { Command, counted, Loaded, Row, Soft, Stack } from "../parts.js";
import { href } from "../place.js";
import { tags, view } from "../view.js";
import { Errors, latency, library, TopicLink, Warnings } from "./client-parts.js";
import { Client } from "./client.js";

const { a, h1, h2 } = tags;
const TOPICS_SHOWN = 3;

const sum = (items, valueOf) => items.reduce((total, item) => total + valueOf(item), 0);

function Topics({ topics }, produced) {
  const names = [...new Set(topics.filter(({ role }) => (role === "produce") === produced).map(({ topic }) => topic))];
  if (names.length === 0) return "–";
  return [
    ...names.slice(0, TOPICS_SHOWN).flatMap((name, index) => [index > 0 && ", ", TopicLink(name)]),
    names.length > TOPICS_SHOWN && ` and ${count(names.length - TOPICS_SHOWN)} more`,
  ];
}

function produceLatency({ topics }) {
  const all = topics.map((use) => use.latency).filter(Boolean);
  if (all.length === 0) return null;
  return {
    avgMs: sum(all, ({ avgMs, samples }) => avgMs * samples) / sum(all, ({ samples }) => samples),
    maxMs: Math.max(...all.map(({ maxMs }) => maxMs)),
  };
}

const COLUMNS = [
  [
    "Client id",
    ({ clientId }) => a({ href: href(["clients", clientId]) }, oneLine(clientId) || "(none)"),
    "wrap",
    "name",
  ],
  ["Library", library, "wrap", "library"],
  ["Produces to", (client) => Topics(client, true), "wrap"],
  ["Consumes from", (client) => Topics(client, false), "wrap"],
  ["Produce latency", (client) => latency(produceLatency(client)), "number", "produceLatency"],
  ["Client latency", ({ reported }) => latency(reported?.latency), "number", "clientLatency"],
  ["Errors", ({ errors }) => Errors(sum(errors, (error) => error.count)), "number", "errors"],
  [
    "Connections",
    ({ connections, idleMs }) => connections || `left ${span(idleMs / 1000)} ago`,
    "number",
    "connections",
  ],
];

const Clients = view(({ query }) => {
  const { filter, topic } = query;
  return Stack(
    h1("Clients"),
    Row(
      UrlField({ title: "Id, library, user or address contains", name: "filter", query }),
      UrlField({ title: "Uses topic", name: "topic", query }),
    ),
    Loaded(useList("clients", { filter, topic }), ({ clients, total, libraries, warnings }) => [
      ...Warnings(warnings),
      List("Clients", clients, COLUMNS, {
        total,
        empty: filter || topic ? "No client matches the filter." : "No client has connected in the last 15 minutes.",
      }),
      Soft(
        "The nodes measure the produce latency. The client latency is what a client reports for its produce or fetch",
        " requests, if it pushes metrics; that of a fetch includes the wait for new records.",
      ),
      libraries.length > 0 && [
        h2("Libraries"),
        List(
          "Libraries",
          libraries,
          [
            ["Library", ({ software }) => software, "wrap", "software"],
            ["Version", ({ version }) => version, "wrap", "version"],
            counted("Clients", "clients"),
          ],
          { id: "libraries" },
        ),
      ],
    ]),
    Command(chronik("client list", filter, topic && `--topic=${topic}`)),
  );
});

export default {
  path: "clients",
  title: "Clients",
  key: "c",
  group: "Applications",
  order: 33,
  list: Clients,
  detail: Client,
};
