// The dialog that checks and registers a schema.
import { change, pathOf, request } from "../api.js";
import { chronik, oneLine, some } from "../format.js";
import { Check, Choice, Dialog, Field, Form, useFields, useWork } from "../forms.js";
import { Button, Command, Notice, Row, Table } from "../parts.js";
import { href } from "../place.js";
import { tags, useLayoutEffect, useRef, useState, view } from "../view.js";
import { FORMATS } from "./schema-links.js";

const { button, code, div, input, label, span } = tags;
const MAX_FILE_BYTES = 1 << 20;
const MAX_PROBLEMS = 100;
const FILES = { AVRO: "schema.avsc", PROTOBUF: "schema.proto", JSON: "schema.json" };
const EXAMPLES = {
  AVRO: '{\n  "type": "record",\n  "name": "Order",\n  "fields": [{ "name": "id", "type": "long" }]\n}',
  PROTOBUF: 'syntax = "proto3";\n\nmessage Order {\n  int64 id = 1;\n}',
  JSON: '{\n  "type": "object",\n  "properties": { "id": { "type": "integer" } }\n}',
};

/** Undefined if neither the name nor the text of the file shows its format. */
function formatOf(name, text) {
  if (name.endsWith(".proto")) return "PROTOBUF";
  if (name.endsWith(".avsc")) return "AVRO";
  return /"(\$schema|properties)"\s*:/.test(text) ? "JSON" : undefined;
}

const Verdict = ({ compatible, problems, warnings }) => [
  compatible
    ? Notice("good", "The schema is valid and compatible. It can be registered.")
    : Notice("bad", `The schema is not compatible: ${some(problems.length, "problem")}. Nothing was registered.`),
  problems.length > 0 &&
    Table("Problems", problems.slice(0, MAX_PROBLEMS), [
      ["Version", ({ version }) => version, "number"],
      ["Field", ({ path }) => code(oneLine(path)), "wrap"],
      ["Reason", ({ reason }) => reason.replace(/^[a-z]+ /, (word) => word[0].toUpperCase() + word.slice(1)), "wrap"],
      ["Fix", ({ fix }) => fix, "wrap"],
    ]),
  warnings.map((warning) => Notice("warn", oneLine(warning))),
];

function References(references, setAll) {
  const field = (index, name) => ({
    value: references[index][name],
    required: true,
    onInput: (event) => setAll(references.with(index, { ...references[index], [name]: event.target.value })),
  });
  return references.map((_, index) =>
    Row(
      Field("Reference name", { ...field(index, "name"), placeholder: "type name, import or $ref" }),
      Field("Reference subject", field(index, "subject")),
      label(
        { class: "field" },
        span("Version"),
        input({ ...field(index, "version"), type: "number", min: 1, max: 2 ** 31 - 1 }),
      ),
      Button("Remove", () => setAll(references.toSpliced(index, 1))),
    ),
  );
}

/** For a new version of `subject`, starting from the version `like`; or for a new subject, perhaps `suggested`. */
export const Register = view(({ subject: fixed, like, suggested }) => {
  const [{ subject, normalize, ...definition }, field, set] = useFields({
    subject: fixed ?? suggested ?? "",
    schemaType: like?.summary.schemaType ?? "AVRO",
    schema: like?.schema ?? "",
    references: like?.references ?? [],
    normalize: false,
  });
  const { schemaType, references } = definition;
  const draft = JSON.stringify([subject, definition]);
  const [checked, setChecked] = useState();
  const verdict = checked?.draft === draft && checked.verdict;

  // Registering checks first, and stops at a problem or at a warning that the user has not seen yet.
  const work = useWork(async (registers) => {
    const result = await request("POST", pathOf("subject", subject, "/check"), { body: definition });
    const goesOn = registers && result.compatible && (result.warnings.length === 0 || verdict);
    setChecked(goesOn ? undefined : { draft, verdict: result });
    if (!goesOn) return;
    const { version } = await change("POST", pathOf("subject", subject, "/versions"), { ...definition, normalize });
    location.assign(href(["schemas", subject], { version }));
  });
  const loading = useWork(async (file) => {
    if (file.size > MAX_FILE_BYTES) throw new Error(`${file.name} is too large: a schema can have 1 MiB`);
    const text = await file.text();
    set("schema", text);
    set("schemaType", formatOf(file.name, text) ?? schemaType);
  });
  const actions = useRef();
  useLayoutEffect(() => {
    if (checked || work.problem) actions.current.scrollIntoView({ block: "nearest" });
  }, [checked, work.problem]);

  return Dialog(
    { title: fixed === undefined ? "Register a schema" : `New version of ${fixed}` },
    Form(
      () => work.run(true),
      { class: "stack" },
      Row(
        fixed === undefined && Field("Subject", { ...field("subject"), required: true, placeholder: "TOPIC-value" }),
        Choice("Format", FORMATS, field("schemaType")),
        label(
          { class: "field" },
          span("Load from a file"),
          input({ type: "file", onChange: ({ target: { files } }) => files[0] && loading.run(files[0]) }),
        ),
      ),
      loading.problem,
      Field("Schema", { ...field("schema"), rows: 14, required: true, placeholder: EXAMPLES[schemaType] }),
      References(references, (all) => set("references", all)),
      Row(
        Button("Add a reference", () => set("references", [...references, { name: "", subject: "", version: 1 }])),
        Check("Normalize", normalize, (on) => set("normalize", on)),
      ),
      Command(
        chronik(
          "schema register",
          subject || "SUBJECT",
          FILES[schemaType],
          ["-t", schemaType.toLowerCase()],
          references.map((each) => ["-r", `${each.name || "NAME"}=${each.subject || "SUBJECT"}:${each.version}`]),
          normalize && "--normalize",
        ),
      ),
      work.problem,
      verdict && Verdict(verdict),
      div(
        { class: "row", ref: actions },
        button({ class: "main", disabled: work.busy }, "Register"),
        Button("Check compatibility", ({ target }) => target.form.reportValidity() && work.run(false), {
          disabled: work.busy,
        }),
      ),
    ),
  );
});
