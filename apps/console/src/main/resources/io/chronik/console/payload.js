// Shows the bytes of a key or value as JSON, text, a number or hex.
export const READINGS = { "": "Automatic", json: "JSON", text: "Text", integer: "Integer", float: "Float", hex: "Hex" };

export const MAX_INDENTS = 20;

const OFFSET_DIGITS = 6;
const PREVIEW_HEX_BYTES = 16;

function bytesOf({ text, base64 }) {
  if (text !== undefined) return new TextEncoder().encode(text);
  const binary = atob(base64);
  return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
}

const digit = (four) => four + (four < 10 ? 48 : 87);
const printable = (byte) => (byte >= 32 && byte < 127 ? byte : 46);
const ascii = (codes) => new TextDecoder().decode(codes);

function putHex(out, at, byte) {
  out[at] = digit(byte >> 4);
  out[at + 1] = digit(byte & 15);
}

function hex(bytes) {
  const out = new Uint8Array(3 * bytes.length).fill(32);
  bytes.forEach((one, at) => putHex(out, 3 * at, one));
  return ascii(out).trimEnd();
}

/** Lines of an offset, `width` bytes in hex, and the same bytes as ASCII text. */
export function hexDump(payload, width) {
  const bytes = bytesOf(payload);
  const offsetDigits = Math.max(OFFSET_DIGITS, bytes.length.toString(16).length);
  const textColumn = offsetDigits + 3 * width + 3;
  const lineLength = textColumn + width + 1;
  const out = new Uint8Array(lineLength * Math.ceil(bytes.length / width)).fill(32);
  for (let offset = 0, line = 0; offset < bytes.length; offset += width, line += lineLength) {
    for (let at = 0; at < offsetDigits; at++) out[line + at] = digit((offset >> (4 * (offsetDigits - 1 - at))) & 15);
    bytes.subarray(offset, offset + width).forEach((one, at) => {
      putHex(out, line + offsetDigits + 2 + 3 * at, one);
      out[line + textColumn + at] = printable(one);
    });
    out[line + lineLength - 1] = 10;
  }
  return ascii(out);
}

/** For a table: the first bytes in hex, and the first `length` bytes as ASCII text. */
export function hexPreview(payload, length) {
  const bytes = bytesOf(payload);
  const more = payload.size > PREVIEW_HEX_BYTES ? " …" : "";
  return [hex(bytes.subarray(0, PREVIEW_HEX_BYTES)) + more, ascii(bytes.subarray(0, length).map(printable))];
}

/** Big-endian, as Kafka's serializers write them. */
function number(payload, getters) {
  const getter = getters[payload.size];
  return getter
    ? String(new DataView(bytesOf(payload).buffer)[getter](0))
    : `(not a number of this type: ${payload.size} bytes)`;
}

function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Changes only white space. Parsing and printing would round large numbers and drop duplicate fields. */
function indented(json) {
  let depth = 0;
  let inString = false;
  const line = () => `\n${"  ".repeat(Math.min(depth, MAX_INDENTS))}`;
  return json.replace(/\\.|\{\s*\}|\[\s*\]|["{}[\],:]|[ \t\r\n]+/g, (sign) => {
    if (sign === '"') inString = !inString;
    if (inString) return sign;
    if (sign === "{" || sign === "[") depth++;
    if (sign === "}" || sign === "]") depth--;
    if (["{", "[", ","].includes(sign)) return sign + line();
    if (["}", "]"].includes(sign)) return line() + sign;
    return sign === ":" ? ": " : sign.replace(/\s/g, "");
  });
}

/** Resolves the automatic reading. A payload that the node has decoded with its schema is always JSON. */
export function readingOf(payload, reading) {
  if (payload.schema) return "json";
  return reading || (payload.text === undefined || payload.text.startsWith("\0") ? "hex" : "json");
}

export function read(payload, reading) {
  const as = readingOf(payload, reading);
  if (as === "hex") return hex(bytesOf(payload));
  if (as === "integer") return number(payload, { 1: "getInt8", 2: "getInt16", 4: "getInt32", 8: "getBigInt64" });
  if (as === "float") return number(payload, { 4: "getFloat32", 8: "getFloat64" });
  return payload.text ?? new TextDecoder().decode(bytesOf(payload));
}

/** Like JSON.parse, but a number that would lose digits stays as it is written. `textOf` shows such a value. */
export const parseExactly = (json) =>
  JSON.parse(json, (_, value, context) =>
    typeof value === "number" && context && context.source !== String(value) ? JSON.rawJSON(context.source) : value,
  );

export const textOf = (value) => (typeof value === "string" ? value : JSON.stringify(value));

/** The properties of `Code` for a text that may be JSON. */
export const asJson = (text) =>
  isJson(text) ? { text: indented(text), language: "json" } : { text, language: "text" };
