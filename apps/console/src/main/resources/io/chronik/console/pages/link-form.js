// The dialogs that create and change a link.
import { change, pathOf, request } from "../api.js";
import { chronik, count, some } from "../format.js";
import { Action, Field, useFields, useWork } from "../forms.js";
import { Button, counted, Notice, Row, Soft, Table, Toned } from "../parts.js";
import { href, stated } from "../place.js";
import { tags, useState, view } from "../view.js";
import { rate } from "./link-parts.js";

const { h3 } = tags;
const MAX_ROWS = 50;
const EXAMPLE = `security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-512
sasl.username=…
sasl.password=…
ssl.truststore.certificates=-----BEGIN CERTIFICATE----- … on one line`;

const Definition = (field, propertiesTitle) => [
  Field("Source", { ...field("source"), required: true, placeholder: "kafka-1:9092,kafka-2:9092" }),
  Row(
    Field("Topics", { ...field("topics"), placeholder: "all, or orders-*,payments" }),
    Field("Except", { ...field("exclude"), placeholder: "none" }),
    Field("Throttle", { ...field("throttle"), placeholder: "off, or 50MB/s" }),
  ),
  Field(propertiesTitle, { ...field("properties"), rows: 5, placeholder: EXAMPLE }),
];

/** The properties hold secrets, so the command names a file instead. */
const options = (values) =>
  Object.entries(values).map(([name, value]) =>
    name === "properties" ? ["--source-config", "source.properties"] : `--${name}=${value}`,
  );

const Plan = ({ topics, skippedTopics, groups, acls, quotas, notes }) => [
  Notice(
    "good",
    `The link would copy ${some(topics.length, "topic")}, ${some(groups, "group")}, ${some(acls, "ACL")} and `,
    `${some(quotas, "quota")}. Nothing was changed.`,
  ),
  Table(
    "Topics of the source",
    [...skippedTopics, ...topics].slice(0, MAX_ROWS),
    [
      ["Topic", ({ topic }) => topic, "wrap"],
      counted("Partitions", "partitions"),
      ["Status", ({ cause }) => (cause ? Toned("warn", `skipped: ${cause}`) : "would be mirrored"), "wrap"],
    ],
    { empty: "No topic of the source matches." },
  ),
  topics.length + skippedTopics.length > MAX_ROWS && Soft(`Showing the first ${count(MAX_ROWS)} topics.`),
  notes.length > 0 && [
    h3("Does not carry over"),
    Table("Does not carry over", notes, [
      ["Kind", ({ kind }) => kind],
      ["Names", ({ subject }) => subject, "wrap"],
      ["What to do", ({ text }) => text, "wrap"],
    ]),
  ],
];

export const LinkCreation = view(() => {
  const [values, field] = useFields({ link: "" });
  const [tried, setTried] = useState();
  const dryRun = useWork(async () => {
    setTried(undefined);
    setTried({ values, plan: await request("POST", "links", { body: { ...stated(values), dryRun: true } }) });
  });
  const { link, ...definition } = stated(values);
  return Action(
    {
      title: "Create a link",
      verb: "Create",
      act: () => change("POST", "links", stated(values)),
      then: () => href(["links", link]),
      command: chronik("link create", link ?? "NAME", options({ source: "HOST:PORT", ...definition })),
    },
    Field("Name", { ...field("link"), required: true }),
    Definition(field, "Client properties for TLS and SASL"),
    Row(Button("Dry run", () => dryRun.run(), { disabled: dryRun.busy || !link || !definition.source })),
    dryRun.problem,
    tried?.values === values && Plan(tried.plan),
  );
});

export const LinkAlteration = view(({ link }) => {
  const [before] = useState({
    source: link.source,
    topics: link.topics.join(","),
    exclude: link.excludedTopics.join(","),
    throttle: rate(link.throttleBytesPerSecond),
    properties: "",
  });
  const [values, field] = useFields(before);
  const wanted = { ...values, throttle: values.throttle || "off", topics: values.topics || (before.topics && "*") };
  const changes = Object.fromEntries(Object.entries(wanted).filter(([name, value]) => value !== before[name]));
  return Action(
    {
      title: `Edit link ${link.name}`,
      verb: "Save",
      ready: Object.keys(changes).length > 0,
      act: () => change("PATCH", pathOf("link", link.name), changes),
      command: chronik("link alter", link.name, options(changes)),
    },
    Definition(field, "New client properties; empty keeps the stored ones"),
  );
});
