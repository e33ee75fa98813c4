import { chronik, count } from "../format.js";
import { Check, needs, Opener, UrlField } from "../forms.js";
import { List, useList } from "../list.js";
import { Command, Facts, Loaded, Notice, Row, Soft, Stack, Toned } from "../parts.js";
import { go } from "../place.js";
import { tags, view } from "../view.js";
import { Register } from "./register.js";
import { ConfigDialog, configFacts, useConfig } from "./registry-config.js";
import { FORMATS, SubjectLink } from "./schema-links.js";
import { Subject } from "./subject.js";

const { code, div, h1, li, p, strong, ul } = tags;

const SwitchedOff = () =>
  Notice(
    "warn",
    "The schema registry is switched off on this node. To use it, set ",
    code("chronik.registry.enable=true"),
    " and restart the node. Until then, this console does not decode records.",
  );

const GettingStarted = () =>
  div(
    { class: "card stack" },
    p(strong("There are no subjects that you are authorized to see."), " The registry needs no setup. To start:"),
    ul(
      li(
        "Set ",
        code(`schema.registry.url=${location.origin}${location.pathname.slice(0, -1)}`),
        " in your clients. Their serializers register schemas by themselves.",
      ),
      li("Or register a schema here, or with ", code(chronik("schema register", "orders-value", "order.avsc"))),
      li("Or copy another registry with ", code(chronik("schema import", "http://HOST:8081"))),
    ),
    Soft("Avro, Protobuf and JSON Schema are supported."),
  );

const Subjects = (subjects, total) =>
  List(
    "Subjects",
    subjects,
    [
      [
        "Subject",
        ({ subject, deleted }) => [SubjectLink({ subject }), deleted && Toned("warn", " soft-deleted")],
        "wrap",
        "name",
      ],
      ["Format", ({ latest }) => FORMATS[latest?.schemaType] ?? "–", null, "format"],
      ["Latest version", ({ latest }) => count(latest?.version), "number", "version"],
      ["Schema id", ({ latest }) => latest?.id ?? "–", "number", "id"],
    ],
    { total, order: "name", empty: "No subject matches the filter." },
  );

const Schemas = view(({ query, session }) => {
  const { filter, deleted } = query;
  const loaded = useList("subjects", { filter, deleted });
  const config = useConfig();
  if (loaded.data?.enabled === false) return Stack(h1("Schemas"), SwitchedOff());
  return Stack(
    Row(h1("Schemas"), Opener("Register a schema", "register", null, { class: "main", ...needs(session) })),
    config && div({ class: "card" }, Facts(configFacts(config, session))),
    Row(
      UrlField({ title: "Subject contains", name: "filter", query }),
      Check("Soft-deleted subjects", deleted === "true", (on) => go({ deleted: on || null, skip: null })),
    ),
    Loaded(loaded, ({ subjects, total }) => [total === 0 && !filter ? GettingStarted() : Subjects(subjects, total)]),
    Command(chronik("schema list", null, deleted && "--deleted")),
    query.do === "register" && Register({ suggested: query.on }),
    ConfigDialog({ config, query }),
  );
});

export default {
  path: "schemas",
  title: "Schemas",
  key: "r",
  group: "Data",
  order: 35,
  list: Schemas,
  detail: Subject,
};
