// Measures searches: one node, five million records of JSON in 12 partitions. Needs kcat.
import { execFile } from "node:child_process";
import { appendFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { background, chronik, directory, openPage, startCluster } from "./stage.js";

const FILE_RECORDS = 500000;
const [node] = startCluster(1);
const ask = async (path) => (await fetch(`http://${node.http}/v1/${path}`)).json();
const kcat = (topic) => ["-P", "-b", node.kafka, "-t", topic];

function report(what, values) {
  const sorted = values.toSorted((one, other) => one - other).map((value) => Number(value.toPrecision(3)));
  console.log(`${what}: ${sorted[sorted.length >> 1]}${sorted.length > 1 ? ` (${sorted[0]}–${sorted.at(-1)})` : ""}`);
}

async function times(count, measure) {
  const values = [];
  while (values.length < count) values.push(await measure(values.length));
  return values;
}

async function timed(work) {
  const began = performance.now();
  await work();
  return performance.now() - began;
}

/** As the page does it, for at least `ms`. Gives MB/s. */
async function scan(filter, ms, maxMs = 700) {
  const began = performance.now();
  let bytes = 0;
  for (let cursor = ""; performance.now() - began < ms;) {
    const page = await ask(`topics/large/records?${new URLSearchParams({ filter, cursor, maxMs })}`);
    bytes += page.scannedBytes;
    cursor = page.stopped === "end" ? "" : page.cursor;
  }
  return bytes / (performance.now() - began) / 1000;
}

const order = (n) =>
  JSON.stringify({
    id: `o-${n}`,
    customer: `c-${n % 9973}`,
    status: "paid",
    total: (n % 5000) / 10,
    items: [
      { article: "espresso beans", quantity: n % 4 },
      { article: "paper filters", quantity: 2 },
    ],
    note: "leave it with the neighbours on the second floor, please",
  });
chronik("topic create large load -p 12");
appendFileSync(`${directory}/orders`, `${Array.from({ length: FILE_RECORDS }, (_, n) => order(n)).join("\n")}\n`);
await times(10, () =>
  promisify(execFile)("kcat", [...kcat("large"), "-X", "batch.size=65536", "-l", `${directory}/orders`]),
);

const page = await openPage();
const browser = await page.context().newCDPSession(page);
const full = () => page.getByText("50 records").waitFor();
report("the very first visit, until its records are there, ms", [
  await timed(() => page.goto(`http://${node.http}/#/topics/large`).then(full)),
]);
report("its first paint, ms", [
  await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0].startTime),
]);
report("its files, kB", [
  await page.evaluate(() =>
    performance
      .getEntriesByType("resource")
      .filter(({ name }) => !name.includes("/v1/"))
      .reduce((sum, file) => sum + file.encodedBodySize / 1000, 0),
  ),
]);
report("first page, ms", await times(9, () => timed(() => ask("topics/large/records"))));
await times(50, () =>
  Promise.all([page.waitForResponse(/search/), page.getByRole("button", { name: "Older" }).click()]).then(full),
);
report("heap after 50 pages, MB", [(await browser.send("Runtime.getHeapUsage")).totalSize / 1e6]);
await page.goto(`http://${node.http}/#/topics/large?filter=refunded`);
await page.getByRole("button", { name: "Cancel" }).click();
await page.getByRole("button", { name: "Continue" }).click();
await page.getByText(/\(1(\.\d+)? GB\) · [\d,]+ left/).waitFor();
await page.getByRole("button", { name: "Continue" }).click();
await page.getByText("5,000,000 searched").waitFor();

// A page that is left open: its pauses are taken out.
await page.evaluate(() => {
  const later = globalThis.setTimeout;
  globalThis.setTimeout = (work, ms) => later(work, ms < 1000 ? ms : 0);
});
const producer = background(kcat("load"), "kcat");
const trickle = setInterval(() => producer.stdin.write(`${order(1)}\n`), 10);
async function heapAfter(refreshes) {
  await times(refreshes, () => page.waitForResponse(/search|overview/));
  await page.requestGC();
  return (await browser.send("Runtime.getHeapUsage")).usedSize / 1e6;
}
for (const path of ["topics/load?from=live", ""]) {
  await page.goto(`http://${node.http}/#/${path}`);
  report(`heap of /${path} after each 300 refreshes, MB`, await times(3, () => heapAfter(300)));
}
clearInterval(trickle);
producer.stdin.end();
await page.context().browser().close();
for (const filter of ["refunded", "value.status=refunded", "value.total>900", "/refund(ed)?/", "/[0-9]{9}/"])
  report(`scan for ${filter}, MB/s`, await times(3, () => scan(filter, 1200)));

// A producer that sends as fast as it can, by turns with a scan and without.
background(["-c", `exec kcat ${kcat("load").join(" ")} < <(yes '${order(1)}')`], "bash");
const produced = async () => (await ask("topics?filter=load")).topics[0].records;
async function rate(meanwhile) {
  const before = await produced();
  const ms = await timed(meanwhile);
  return ((await produced()) - before) / ms;
}
await scan("refunded", 4000);
const scans = [];
report(
  "a producer's throughput during a scan, of that without",
  await times(
    15,
    async () =>
      (await rate(async () => scans.push(await scan("refunded", 3000, 3000)))) / (await rate(() => setTimeout(3000))),
  ),
);
report("the scan meanwhile, MB/s", scans);
