import { useData } from "../api.js";
import { chronik, count, oneLine, span } from "../format.js";
import { UrlField } from "../forms.js";
import { List } from "../list.js";
import { Command, counted, Facts, Loaded, sized, Soft, Stack, Table } from "../parts.js";
import { tags, view } from "../view.js";
import { Errors, latency, library, TopicLink, Warnings } from "./client-parts.js";

const { h1, h2 } = tags;
const ROLES = { produce: "Producer", consume: "Consumer", share: "Share consumer" };
const decimal = new Intl.NumberFormat("en", { maximumFractionDigits: 3 });

const ago = ({ idleMs }) => `${span(idleMs / 1000)} ago`;

const Details = (client, number) =>
  Stack(
    h2(oneLine(library(client))),
    Facts({
      User: oneLine(client.user),
      Addresses: client.addresses.join(", "),
      Nodes: client.nodes.join(", "),
      Connections: count(client.connections),
      "Last request": ago(client),
      "Client latency": latency(client.reported?.latency),
      "Failed records": count(client.reported?.failedRecords),
    }),
    List(
      `Topics ${number}`,
      client.topics,
      [
        ["Topic", ({ topic }) => TopicLink(topic), "wrap", "topic"],
        ["Role", ({ role }) => ROLES[role], null, "role"],
        sized("Size", "sizeBytes"),
        ["Produce latency", (use) => latency(use.latency), "number", (use) => use.latency?.avgMs],
        ["Errors", ({ errors }) => Errors(errors), "number", "errors"],
      ],
      { id: `topics${number}`, empty: "It uses no topic that you are authorized to see." },
    ),
    client.errors.length > 0 &&
      Table(`Errors ${number}`, client.errors, [
        ["Request", ({ api }) => api],
        ["Error", ({ error }) => error, "wrap"],
        counted("Count", "count"),
        ["Last", ago, "number"],
      ]),
  );

function Metrics(clients, query) {
  const all = clients.flatMap(({ metrics }) => metrics);
  if (all.length === 0)
    return Soft("It has pushed no metrics. Java, librdkafka and franz-go clients do so by default.");
  const shown = all.filter(({ name }) => name.includes(query.metric ?? ""));
  return [
    UrlField({ title: "Name contains", name: "metric", query }),
    List("Metrics", shown, [
      ["Metric", ({ name }) => name.replace(/^org\.apache\.kafka\./, ""), "wrap", "name"],
      ["Value", ({ value }) => decimal.format(value), "number", "value"],
      ["Labels", ({ topic, labels }) => [topic && `topic=${topic}`, labels].filter(Boolean).join(",") || "–", "wrap"],
      ["Instance", ({ instanceId }) => instanceId, "wrap", "instanceId"],
      ["Pushed", ago, "number", "idleMs"],
    ]),
  ];
}

/** One id may be used with several libraries, versions and users. */
export const Client = view(({ name, query }) =>
  Stack(
    h1(`Client ${oneLine(name) || "without an id"}`),
    Loaded(useData(`clients?${new URLSearchParams({ id: name })}`), ({ clients, warnings }) => [
      ...Warnings(warnings),
      ...(clients.length === 0
        ? [Soft("No client with this id has been connected in the last 15 minutes.")]
        : [...clients.map((client, index) => Details(client, index + 1)), h2("Metrics"), Metrics(clients, query)]),
    ]),
    name && Command(chronik("client describe", name)),
  ),
);
