// Client quotas. In an entity, the empty name is the default.
import { change, useData } from "../api.js";
import { bytesPerSecond, kafkaConfigs, oneLine, perSecond } from "../format.js";
import { Action, Check, Choice, Field, needs, Opener, UrlField, useFields } from "../forms.js";
import { List } from "../list.js";
import { Command, Loaded, Row, Soft, Stack } from "../parts.js";
import { stated } from "../place.js";
import { tags, view } from "../view.js";

const { em, h1 } = tags;

const PARTS = {
  user: { title: "User", type: "users", hint: "NAME, or Group:NAME" },
  "client-id": { title: "Client id", type: "clients" },
  ip: { title: "IP address", type: "ips" },
};
const SCOPES = {
  user: "A user or a user group",
  "client-id": "A client id",
  "user client-id": "A user with a client id",
  ip: "An IP address",
};
const LIMITS = [
  { key: "producer_byte_rate", title: "Produce", unit: "bytes per second", format: bytesPerSecond },
  { key: "consumer_byte_rate", title: "Fetch", unit: "bytes per second", format: bytesPerSecond },
  { key: "request_percentage", title: "Request time", unit: "% of one thread", format: (value) => `${value} %` },
  { key: "controller_mutation_rate", title: "Partition changes", unit: "per second", format: perSecond },
  { key: "connection_creation_rate", title: "New connections", unit: "per second", format: perSecond, ofIp: true },
];

const idOf = ({ entity }) => JSON.stringify(entity);
const nameOf = ({ entity }) =>
  oneLine(
    Object.entries(entity)
      .map(([part, name]) => (name ? `${part} ${name}` : `the default ${part}`))
      .join(" and "),
  );

const listingOf = (scope) =>
  kafkaConfigs(
    "--describe",
    scope.split(" ").map((part) => ["--entity-type", PARTS[part].type]),
  );

function commandOf(entity, limits) {
  const added = Object.entries(stated(limits)).map((pair) => pair.join("="));
  const removed = Object.keys(limits).filter((key) => limits[key] === null);
  return kafkaConfigs(
    "--alter",
    Object.entries(entity).map(([part, name]) => [
      "--entity-type",
      PARTS[part].type,
      name ? `--entity-name=${name}` : "--entity-default",
    ]),
    added.length > 0 && ["--add-config", added.join(",")],
    removed.length > 0 && ["--delete-config", removed.join(",")],
  );
}

/** Changes `quota`, or adds one. */
const Editor = view(({ quota }) => {
  const [values, field, set] = useFields({ scope: "user", ...quota?.limits });
  const parts = values.scope.split(" ");
  const isDefault = (part) => Boolean(values[`default ${part}`]);
  const entity =
    quota?.entity ?? Object.fromEntries(parts.map((part) => [part, isDefault(part) ? "" : values[part] || "NAME"]));
  const offered = LIMITS.filter(({ ofIp }) => Boolean(ofIp) === Object.hasOwn(entity, "ip"));
  const limits = Object.fromEntries(
    offered.filter(({ key }) => values[key] || quota?.limits[key]).map(({ key }) => [key, values[key] || null]),
  );
  return Action(
    {
      title: quota ? `Change the quota of ${nameOf(quota)}` : "Add a quota",
      verb: "Save",
      ready: Object.keys(limits).length > 0,
      act: () => change("PATCH", "quotas", { ...entity, limits }),
      command: commandOf(entity, limits),
    },
    !quota && [
      Choice("Applies to", SCOPES, field("scope")),
      parts.map((part) =>
        Row(
          Field(PARTS[part].title, {
            ...field(part),
            required: true,
            placeholder: PARTS[part].hint,
            disabled: isDefault(part),
          }),
          Check("Default for each one without a quota", isDefault(part), (on) => set(`default ${part}`, on)),
        ),
      ),
    ],
    offered.map(({ key, title, unit }) =>
      Field(`${title}, ${unit}`, { ...field(key), type: "number", step: "any", min: 0, placeholder: "not set" }),
    ),
  );
});

const Removal = (quota) =>
  Action(
    {
      title: `Remove the quota of ${nameOf(quota)}`,
      verb: "Remove",
      danger: true,
      act: () => change("DELETE", "quotas", quota.entity),
      command: commandOf(quota.entity, Object.fromEntries(Object.keys(quota.limits).map((key) => [key, null]))),
    },
    Soft("Its clients then get the next quota that matches them, if there is one."),
  );

const COLUMNS = [
  ...Object.entries(PARTS).map(([part, { title }]) => [
    title,
    ({ entity }) => (entity[part] === "" ? em({ class: "soft" }, "default") : entity[part]),
    "wrap",
    ({ entity }) => entity[part],
  ]),
  ...LIMITS.map(({ key, title, format }) => [
    title,
    ({ limits }) => limits[key] && format(limits[key]),
    "number",
    ({ limits }) => limits[key],
  ]),
];

const Quotas = view(({ query, session }) => {
  const loaded = useData("quotas");
  const allowed = needs(session, "ALTER_CONFIGS", loaded.data?.may ?? []);
  const opener = (verb, quota) =>
    Opener(verb, verb.toLowerCase(), idOf(quota), {
      "aria-label": `${verb} the quota of ${nameOf(quota)}`,
      ...allowed,
    });
  const chosen = loaded.data?.quotas.find((quota) => idOf(quota) === query.on);
  const filter = query.filter?.toLowerCase() ?? "";
  return Stack(
    Row(h1("Quotas"), Opener("Add a quota", "add", null, { class: "main", ...allowed })),
    Soft("Each node enforces these limits separately, except that partition changes count for the whole cluster."),
    UrlField({ title: "Name contains", name: "filter", query }),
    Loaded(loaded, ({ quotas }) =>
      List(
        "Quotas",
        quotas.filter(({ entity }) =>
          Object.values(entity).some((name) => (name || "default").toLowerCase().includes(filter)),
        ),
        [...COLUMNS, ["Actions", (quota) => [opener("Change", quota), " ", opener("Remove", quota)]]],
        { empty: filter ? "No quota matches the filter." : "There are no quotas." },
      ),
    ),
    Command(Object.keys(SCOPES).map(listingOf).join("\n")),
    query.do === "add" && Editor(),
    chosen && query.do === "change" && Editor({ key: query.on, quota: chosen }),
    chosen && query.do === "remove" && Removal(chosen),
  );
});

export default { path: "quotas", title: "Quotas", key: "u", group: "Applications", order: 52, list: Quotas };
