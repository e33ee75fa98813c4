import { addressOf, change, pathOf, useData } from "../api.js";
import { chronik, curl, shell } from "../format.js";
import { Action, Check, Choice, Dialog, Field, useFields } from "../forms.js";
import { Button, Loaded, Notice, Row, Stack } from "../parts.js";
import { href, stated } from "../place.js";
import { tags, view } from "../view.js";
import { useRecord } from "./record.js";
import { FORMATS, idOf, SchemaText } from "./schema-links.js";

const { datalist, details, option, summary } = tags;

const ENCODINGS = { text: "Text", hex: "Hex", base64: "Base64", subject: "JSON, with a subject's schema" };
const MAX_EDITED_BYTES = 2 << 20;
const MAX_COMMAND_JSON = 1000;

/** A form field normalizes line endings, so text that it would change is edited as Base64. */
function editable(name, payload, changedByField) {
  if (payload?.schema) return { [name]: payload.text, [`${name}Encoding`]: "same" };
  if (payload?.text !== undefined && changedByField.test(payload.text)) {
    const binary = Array.from(new TextEncoder().encode(payload.text), (one) => String.fromCharCode(one));
    return editable(name, { base64: btoa(binary.join("")) });
  }
  return { [name]: payload?.text ?? payload?.base64 ?? null, [`${name}Encoding`]: payload?.base64 ? "base64" : "text" };
}

/** The fields of the request that say how the key or the value is encoded. */
function encodingOf(part, values, like) {
  const encoding = values[`${part}Encoding`];
  if (encoding === "same") return { [`${part}Schema`]: like[part].schema };
  if (encoding !== "subject") return { [`${part}Encoding`]: encoding };
  return stated(
    Object.fromEntries(["Subject", "Version", "Message"].map((each) => [part + each, values[part + each]])),
  );
}

function commandOf(name, body) {
  const json = JSON.stringify(body);
  const isShort = json.length < MAX_COMMAND_JSON;
  const isLine =
    isShort &&
    /^.+$/.test(body.value ?? "") &&
    body.keyEncoding === "text" &&
    (body.valueEncoding === "text" || body.valueSubject) &&
    body.headers.every((each) => each.valueEncoding === "text");
  if (!isLine) return curl("--json", isShort ? json : "@record.json", addressOf(pathOf("topic", name, "/records")));
  const options = [
    body.key && `--key=${body.key}`,
    body.partition && ["-p", body.partition],
    body.valueSubject && `--value-subject=${body.valueSubject}`,
    body.valueVersion && `--value-version=${body.valueVersion}`,
    body.valueMessage && `--value-message=${body.valueMessage}`,
    body.headers.map(({ key, value }) => `--header=${key}=${value ?? ""}`),
  ];
  return `${shell("printf", "%s\\n", body.value)} | ${chronik("produce", name, ...options)}`;
}

function encodingsOf(payload) {
  const schema = payload?.schema;
  return {
    ...ENCODINGS,
    ...(schema && { same: `JSON, with ${FORMATS[schema.type]} schema ${idOf(schema).slice(0, 8)}` }),
  };
}

/** The fields that choose the schema of the key or the value, and that schema on request. */
const SchemaFields = view(({ part, title, values, field }) => {
  const [subject, version] = [values[`${part}Subject`], values[`${part}Version`] || "latest"];
  const chosen = useData(subject && pathOf("subject", subject, `/versions/${encodeURIComponent(version)}`), {
    once: true,
  }).data;
  return [
    Row(
      Field(`${title} subject`, { ...field(`${part}Subject`), list: "subjects", required: true }),
      Field(`${title} version`, { ...field(`${part}Version`), placeholder: "latest" }),
      (chosen?.summary.schemaType === "PROTOBUF" || values[`${part}Message`]) &&
        Field(`${title} message type`, { ...field(`${part}Message`), placeholder: "the first" }),
    ),
    chosen &&
      details(
        summary(`${FORMATS[chosen.summary.schemaType]} schema, version ${chosen.summary.version}`),
        Stack(SchemaText({ shown: chosen, label: `Schema of the ${part}` })),
      ),
  ];
});

const Editor = view(({ name, like, subjects }) => {
  // A new record starts with the topic's subjects, if it has them.
  const schemaOf = (part) => {
    const own = subjects.find(({ subject }) => subject.endsWith(`-${part}`))?.subject;
    return { [`${part}Subject`]: own ?? `${name}-${part}`, ...(!like && own && { [`${part}Encoding`]: "subject" }) };
  };
  const [values, field, set] = useFields(() => ({
    ...editable("key", like?.key, /[\r\n]/),
    ...editable("value", like?.value, /\r/),
    ...schemaOf("key"),
    ...schemaOf("value"),
    tombstone: like?.value === null,
    partition: String(like?.partition ?? ""),
    headers: (like?.headers ?? []).map(({ key, value }) => ({ key, ...editable("value", value, /[\r\n]/) })),
  }));
  const { headers, tombstone } = values;
  const body = {
    key: values.key || (like?.key?.size === 0 ? "" : null),
    ...encodingOf("key", values, like),
    value: tombstone ? null : (values.value ?? ""),
    ...encodingOf("value", values, like),
    partition: values.partition || undefined,
    headers,
  };
  const ofHeader = (index, part) => ({
    value: headers[index][part] ?? "",
    onInput: (event) => set("headers", headers.with(index, { ...headers[index], [part]: event.target.value })),
  });
  return Action(
    {
      title: `Produce to ${name}`,
      verb: "Produce",
      command: commandOf(name, body),
      act: () => change("POST", pathOf("topic", name, "/records"), body),
      then: ({ partition, offset }) => href(["topics", name], { do: "record", on: `${partition}:${offset}` }),
    },
    Row(
      Field("Key", { ...field("key"), placeholder: "none" }),
      Choice("Key encoding", encodingsOf(like?.key), field("keyEncoding")),
      Field("Partition", { ...field("partition"), type: "number", min: 0, placeholder: "chosen by key" }),
    ),
    values.keyEncoding === "subject" && SchemaFields({ part: "key", title: "Key", values, field }),
    Field("Value", { ...field("value"), rows: 7, disabled: tombstone }),
    Row(
      Choice("Value encoding", encodingsOf(like?.value), field("valueEncoding")),
      Check("Null value (tombstone)", tombstone, (on) => set("tombstone", on)),
    ),
    values.valueEncoding === "subject" && !tombstone && SchemaFields({ part: "value", title: "Value", values, field }),
    datalist(
      { id: "subjects" },
      subjects.map(({ subject }) => option({ value: subject })),
    ),
    headers.map((header, index) =>
      Row(
        Field("Header", ofHeader(index, "key")),
        Field(`Header value (${header.valueEncoding})`, ofHeader(index, "value")),
        Button("Remove", () => set("headers", headers.toSpliced(index, 1))),
      ),
    ),
    Row(Button("Add a header", () => set("headers", [...headers, { key: "", value: "", valueEncoding: "text" }]))),
  );
});

/** The dialog for a new record, or for a copy of the record `at` a partition and offset. It waits for `subjects`. */
export const Produce = view(({ name, at, raw, subjects }) => {
  const loaded = useRecord(name, at, raw);
  const like = loaded.data;
  const isEditable =
    like && !like.moreHeaders && (like.value?.decodedSize ?? like.value?.size ?? 0) <= MAX_EDITED_BYTES;
  if (subjects && (!at || isEditable)) return Editor({ name, like, subjects });
  return Dialog(
    { title: `Produce to ${name}` },
    Loaded(subjects ? loaded : {}, () =>
      Notice("bad", "This record is too large to edit here; export it and use chronik produce"),
    ),
  );
});
