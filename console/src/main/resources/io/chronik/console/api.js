// The routes under /v1.
import { useEffect, useState } from "./view.js";

const REFRESH_MS = 5000;
const PATIENCE_MS = 45000;
const TOKEN = "chronik-token";

/** `session`: the visitor is another one. `change`: the cluster was changed from here. */
export const news = new EventTarget();

export function setToken(token) {
  if (token) sessionStorage.setItem(TOKEN, token);
  else sessionStorage.removeItem(TOKEN);
  news.dispatchEvent(new Event("session"));
}

/** A browser would take a name of dots for a step in the path, and proxies decode what is percent-encoded there. */
export const pathOf = (kind, name, rest = "") =>
  /^(?!\.{1,2}$)[\w.-]+$/.test(name)
    ? `${kind}s/${name}${rest}`
    : `${kind}s/-${rest}?${kind}=${encodeURIComponent(name)}`;

export const addressOf = (path) => `${location.origin}${location.pathname}v1/${path}`;

const failure = (status, message) => Object.assign(new Error(message), { status });

/** Whether asking again may help. */
export const passes = (error) => error.status >= 429;

/** The node's own errors are JSON. Anything else comes from a proxy. */
async function failureOf(answer) {
  const said = await answer.json().catch(() => null);
  if (said?.error) return failure(said.needsLogin ? 401 : answer.status, String(said.error));
  const reason = answer.status === 413 ? "accepts no request of this size" : `answers with status ${answer.status}`;
  return failure(answer.status, `The proxy or node at ${location.host} ${reason}`);
}

export async function request(method, path, { body, signal, as = "json" } = {}) {
  const token = sessionStorage.getItem(TOKEN);
  const gone = () => Promise.reject(failure(503, `The node at ${location.host} does not answer`));
  const answer = await fetch(addressOf(path), {
    method,
    // Authorization is left to the browser, which may need it for a proxy.
    headers: { "Chronik-Session": token ?? "none", ...(body && { "Content-Type": "application/json" }) },
    body: body && JSON.stringify(body),
    // A download takes as long as the network needs.
    signal: AbortSignal.any([as !== "blob" && AbortSignal.timeout(PATIENCE_MS), signal].filter(Boolean)),
  }).catch(gone);
  if (answer.ok) return answer[as]().catch(gone);
  const error = await failureOf(answer);
  if (error.status === 401 && token) setToken(null);
  throw error;
}

export async function change(method, path, body) {
  const answer = await request(method, path, { body });
  news.dispatchEvent(new Event("change"));
  return answer;
}

/** A page that nobody sees asks nothing. */
export async function rest(ms) {
  await new Promise((done) => setTimeout(done, ms));
  if (document.hidden) await new Promise((done) => document.addEventListener("visibilitychange", done, { once: true }));
}

/** How often `type` has happened. */
export function useNews(type, source = news) {
  const [count, setCount] = useState(0);
  useEffect(() => {
    const hear = () => setCount((before) => before + 1);
    source.addEventListener(type, hear);
    return () => source.removeEventListener(type, hear);
  }, [type]);
  return count;
}

/** `{ data, error }` of a path, kept fresh unless `once`: less often when that takes the node long. */
export function useData(path, { once = false } = {}) {
  const [state, setState] = useState({});
  const changes = useNews("change");
  useEffect(() => {
    const end = new AbortController();
    (async () => {
      while (path && !end.signal.aborted) {
        const began = performance.now();
        const got = await request("GET", path, { signal: end.signal }).then(
          (data) => ({ data }),
          (error) => ({ error }),
        );
        if (end.signal.aborted) return;
        const passing = got.error && passes(got.error);
        setState((before) => ({ path, data: passing && before.path === path ? before.data : undefined, ...got }));
        if (!passing && (once || got.error?.status === 403)) return;
        await rest(passing ? 2000 : Math.min(Math.max(REFRESH_MS, 10 * (performance.now() - began)), 3 * REFRESH_MS));
      }
    })();
    return () => end.abort();
  }, [path, once || changes]);
  return state.path === path ? state : {};
}
