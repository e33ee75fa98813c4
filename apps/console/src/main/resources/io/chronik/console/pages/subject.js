import { change, pathOf, useData } from "../api.js";
import { Code } from "../code.js";
import { chronik, count, literal, oneLine } from "../format.js";
import { Action, Check, Choice, Dialog, Field, needs, Opener, useFields } from "../forms.js";
import { Command, Copy, Facts, Loaded, Notice, Pager, Row, Soft, Stack, Table, Tabs, Toned } from "../parts.js";
import { asJson } from "../payload.js";
import { go, href, withQuery } from "../place.js";
import { tags, view } from "../view.js";
import { Register } from "./register.js";
import { configFacts, ConfigDialog, useConfig } from "./registry-config.js";
import { Comparison } from "./schema-diff.js";
import { FORMATS, SchemaText, SubjectLink, versionChoices } from "./schema-links.js";

const { a, code, div, h1, h2 } = tags;

const latestOf = ({ versions, deletedVersions }) => versions.at(-1) ?? deletedVersions.at(-1);
const versionPath = (name, version) => pathOf("subject", name, `/versions/${encodeURIComponent(version)}`);

/** A reference without a context is in that of the subject which has it. */
const inContextOf = (name, subject) => (subject.startsWith(":.") ? subject : (/^:\.[^:]*:/.exec(name) ?? "") + subject);

const JsonSection = (title, json) => json && [h2(title), Code({ ...asJson(json), label: title })];

function Links(name, { references, referrers, moreReferrers }) {
  const columns = [
    ["Subject", (each) => SubjectLink(each), "wrap"],
    ["Version", ({ version }) => version, "number"],
  ];
  const resolved = references.map((each) => ({ ...each, subject: inContextOf(name, each.subject) }));
  return [
    references.length > 0 && [
      h2("References"),
      Table("References", resolved, [["Name", (each) => each.name, "wrap"], ...columns]),
    ],
    referrers.length > 0 && [h2("Referenced by"), Table("Referenced by", referrers, columns)],
    moreReferrers && Soft(`Only the first ${count(referrers.length)} are shown.`),
  ];
}

const Schema = view(({ name, query, subject }) => {
  const version = query.version ?? latestOf(subject);
  const isDeleted = subject.deletedVersions.includes(Number(version));
  const loaded = useData(versionPath(name, version), { once: true });
  const summary = loaded.data?.summary;
  return Stack(
    div(
      { class: "row version" },
      Choice("Version", versionChoices(subject), {
        value: version,
        onChange: (event) => go({ version: event.target.value }),
      }),
      summary && [
        Facts({ Format: FORMATS[summary.schemaType], "Schema id": summary.id, GUID: code(summary.guid) }),
        Copy({ text: loaded.data.schema, what: "the schema" }),
      ],
    ),
    isDeleted && Notice("warn", "This version is soft-deleted. Records that use it can still be read."),
    Loaded(loaded, (shown) => [
      SchemaText({ shown, label: "Text of the schema" }),
      Links(name, shown),
      JsonSection("Metadata", shown.metadata),
      JsonSection("Rules", shown.ruleSet),
    ]),
    Command(chronik("schema get", name, "-v", version, isDeleted && "--deleted")),
  );
});

const Versions = view(({ name, query, session, subject }) => {
  const all = versionChoices(subject).map(([version]) => version);
  function Changes({ version }) {
    const old = all.find((each) => each < version);
    return old && a({ href: href(["schemas", name, "compare"], { old, new: version }) }, `Compare with ${old}`);
  }
  return Stack(
    Loaded(useData(withQuery(pathOf("subject", name, "/versions"), { skip: query.skip })), ({ versions, total }) => [
      Table("Versions", versions, [
        ["Version", ({ version }) => SubjectLink({ subject: name, version }, `Version ${version}`)],
        ["Format", ({ schemaType }) => FORMATS[schemaType]],
        ["Schema id", ({ id }) => id],
        ["State", ({ deleted }) => (deleted ? Toned("warn", "soft-deleted") : Toned("good", "live"))],
        ["Changes", Changes],
        [
          "Action",
          ({ version }) =>
            Opener("Delete", "delete", version, { "aria-label": `Delete version ${version}`, ...needs(session) }),
        ],
      ]),
      Pager(total, query),
    ]),
    Command(chronik("schema list", literal(name), "--versions", "--deleted")),
  );
});

/** Deletes one `version`, or without it the whole subject. A permanent deletion is confirmed by typing the name. */
const Removal = view(({ name, version, subject: { versions, deletedVersions } }) => {
  const isSoftDeleted = version ? deletedVersions.includes(Number(version)) : versions.length === 0;
  const [{ permanent, typed }, field, set] = useFields({ permanent: isSoftDeleted, typed: "" });
  const isLast = !version || (permanent && versions.length + deletedVersions.length === 1);
  return Action(
    {
      title: version ? `Delete version ${version} of ${name}` : `Delete subject ${name}`,
      verb: permanent ? "Delete permanently" : "Soft-delete",
      danger: true,
      ready: !permanent || typed === oneLine(name),
      act: () => change("DELETE", version ? versionPath(name, version) : pathOf("subject", name), { permanent }),
      then: () => href(isLast ? ["schemas"] : ["schemas", name, "versions"]),
      command: chronik("schema delete", name, version && ["-v", version], permanent && "--permanent"),
    },
    Soft(
      isSoftDeleted
        ? "It is soft-deleted already."
        : "A soft deletion hides it from lists and compatibility checks. Records that use it can still be read.",
    ),
    !isSoftDeleted && Check("Delete permanently", permanent, (on) => set("permanent", on)),
    permanent && [
      Notice("warn", "Records that use it can no longer be decoded, unless another subject has the same schema."),
      Field(`Type ${oneLine(name)} to confirm`, field("typed")),
    ],
  );
});

const NewVersion = view(({ name, version }) => {
  // The form keeps the version that it started from, even if a newer one appears.
  const [{ first }] = useFields({ first: version });
  const loaded = useData(versionPath(name, first), { once: true });
  return loaded.data
    ? Register({ subject: name, like: loaded.data })
    : Dialog({ title: `New version of ${name}` }, Loaded(loaded));
});

const TABS = new Map([
  [undefined, ["Schema", Schema]],
  ["versions", ["Versions", Versions]],
  ["compare", ["Compare", Comparison]],
]);

export const Subject = view(({ name, tab, query, session }) => {
  const loaded = useData(pathOf("subject", name));
  const config = useConfig(name);
  const subject = loaded.data;
  const address = (each) => href(each ? ["schemas", name, each] : ["schemas", name]);
  const [, content] = TABS.get(tab) ?? TABS.get(undefined);
  return Stack(
    Row(
      h1(oneLine(name)),
      subject && [
        Opener("New version", "register", null, { class: "main", ...needs(session) }),
        Opener("Delete", "delete", null, needs(session)),
      ],
    ),
    subject && [
      div(
        { class: "card" },
        Facts({
          Versions: subject.versions.length ? count(subject.versions.length) : Toned("warn", "all soft-deleted"),
          ...(config && configFacts(config, session)),
        }),
      ),
      Tabs(
        "Subject",
        [...TABS].map(([each, [title]]) => [title, address(each)]),
        address(tab),
      ),
    ],
    Loaded(loaded, () => content({ name, query, session, subject })),
    subject && query.do === "register" && NewVersion({ name, version: query.version ?? latestOf(subject) }),
    subject && query.do === "delete" && Removal({ name, version: query.on, subject }),
    ConfigDialog({ subject: name, config, query }),
  );
});
