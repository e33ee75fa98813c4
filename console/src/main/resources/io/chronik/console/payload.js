// Shows the bytes of a key or value as JSON, text, a number or hex.
export const READINGS = { "": "Automatic", json: "JSON", text: "Text", integer: "Integer", float: "Float", hex: "Hex" };

const MAX_INDENTS = 20;

function bytesOf({ text, base64 }) {
  if (text !== undefined) return new TextEncoder().encode(text);
  const binary = atob(base64);
  return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
}

function hex(bytes) {
  const out = new Uint8Array(3 * bytes.length).fill(32);
  const digit = (four) => four + (four < 10 ? 48 : 87);
  bytes.forEach((one, at) => {
    out[3 * at] = digit(one >> 4);
    out[3 * at + 1] = digit(one & 15);
  });
  return new TextDecoder().decode(out).trimEnd();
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
  return json.replace(/\\.|\{\}|\[\]|["{}[\],:]|[ \t\r\n]+/g, (sign) => {
    if (sign === '"') inString = !inString;
    if (inString) return sign;
    if (sign === "{" || sign === "[") depth++;
    if (sign === "}" || sign === "]") depth--;
    if (["{", "[", ","].includes(sign)) return sign + line();
    if (["}", "]"].includes(sign)) return line() + sign;
    return sign === ":" ? ": " : sign.trim();
  });
}

/** With `whole`, JSON is indented over several lines. */
export function read(payload, reading, whole = false) {
  const isBinary = payload.text === undefined || payload.text.startsWith("\0");
  const as = reading || (isBinary ? "hex" : "json");
  if (as === "hex") return hex(bytesOf(payload));
  if (as === "integer") return number(payload, { 1: "getInt8", 2: "getInt16", 4: "getInt32", 8: "getBigInt64" });
  if (as === "float") return number(payload, { 4: "getFloat32", 8: "getFloat64" });
  const text = payload.text ?? new TextDecoder().decode(bytesOf(payload));
  return as === "json" && whole && isJson(text) ? indented(text) : text;
}
