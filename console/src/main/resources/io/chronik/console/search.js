// A search is many short requests, each going on where the last has ended. To cancel is to ask no more.
import { passes, pathOf, request, rest, useNews } from "./api.js";
import { useEffect, useRef, useState } from "./view.js";

const STEP_MS = 700;
// A search that the node slows would use a short step up for its beginning.
const SLOWED_STEP_MS = 3000;
const BUDGET_BYTES = 1e9;
const BUDGET_MS = 30000;
const RETRIES = 3;
const LIVE_MS = 1000;
const NOTHING = { records: [], scannedRecords: 0, scannedBytes: 0, tooLarge: 0, offline: [] };

const joined = (before, page, records) => ({
  ...page,
  records,
  start: before.start ?? page.start,
  // A hint is outdated by matches that came without one, in this request or an earlier one.
  hint: page.records.length > 0 ? page.hint : (before.hint ?? (records.length === 0 && page.hint)),
  scannedRecords: before.scannedRecords + page.scannedRecords,
  scannedBytes: before.scannedBytes + page.scannedBytes,
  tooLarge: before.tooLarge + page.tooLarge,
});

/** A leader may be moving, or a topic so new that not all nodes know it. */
async function patiently(ask, more) {
  for (let left = RETRIES; ; left--) {
    try {
      return await ask(more);
    } catch (error) {
      if (left === 0 || !(passes(error) || error.status === 404)) throw error;
      await rest(STEP_MS);
    }
  }
}

/** Until the page is full, nothing is left, or the budget is used up. */
async function fill(ask, limit, first, show) {
  const endMs = performance.now() + BUDGET_MS;
  const endBytes = first.scannedBytes + BUDGET_BYTES;
  for (let found = first, running = true; running;) {
    const page = await patiently(ask, {
      limit: limit - found.records.length,
      maxBytes: endBytes - found.scannedBytes,
      ...(found.slowed && { maxMs: SLOWED_STEP_MS }),
      ...(found.cursor && { cursor: found.cursor }),
    });
    found = joined(found, page, [...found.records, ...page.records]);
    running = page.stopped === "budget" && performance.now() < endMs && found.scannedBytes < endBytes;
    show({ ...found, running });
  }
}

/** For ever. When more comes than can be shown, it goes on at the end. */
async function follow(ask, limit, first, show) {
  for (let found = first; ; await rest(LIVE_MS)) {
    try {
      const page = await ask({ limit, cursor: found.stopped === "end" ? found.cursor : undefined });
      const skips = found.skips || page.stopped !== "end";
      found = {
        ...joined(found, page, [...page.records.reverse(), ...found.records].slice(0, limit)),
        skips,
        running: true,
      };
      show(found);
    } catch (error) {
      if (!passes(error)) throw error;
      show({ ...found, error });
    }
  }
}

/** What was found so far, and `stop`, `goOn` and `again`. `terms` are those of the route. */
export function useSearch(topic, terms, live) {
  const [found, setFound] = useState({ ...NOTHING, running: true });
  const end = useRef();
  function run(first) {
    end.current?.abort();
    end.current = new AbortController();
    const { signal } = end.current;
    const ask = (more) =>
      request("POST", pathOf("topic", topic, "/search"), {
        body: { ...terms, maxMs: STEP_MS, ...more },
        signal,
      }).finally(() => signal.throwIfAborted());
    const begun = { ...first, running: true, error: null };
    setFound(begun);
    (live ? follow : fill)(ask, Number(terms.limit), begun, setFound).catch(
      (error) => signal.aborted || setFound((last) => ({ ...last, error, running: false })),
    );
  }
  const changes = useNews("change");
  useEffect(() => {
    run(NOTHING);
    return () => end.current.abort();
  }, [JSON.stringify(terms), live || changes]);
  return {
    ...found,
    goOn: () => run(found),
    again: () => run(NOTHING),
    stop() {
      end.current.abort();
      setFound((last) => ({ ...last, running: false }));
    },
  };
}
