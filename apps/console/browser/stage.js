// Starts a cluster from the distribution in a temporary directory, and a browser.
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { chromium } from "playwright-core";

const shell = (line) => execFileSync("sh", ["-c", line], { encoding: "utf8" }).trim();
export const program =
  process.env.CHRONIK ?? `${process.cwd()}/../../packaging/target/program/usr/lib/chronik/bin/chronik`;
export const directory = mkdtempSync(`${tmpdir()}/chronik-browser-`);
const children = [];

export const chronik = (args, input) =>
  execFileSync(program, args.split?.(" ") ?? args, { cwd: directory, encoding: "utf8", input, stdio: "pipe" });

/** Runs a command until this process ends. */
export function background(args, other = program) {
  children.push(spawn(other, args, { cwd: directory, stdio: ["pipe", "ignore", "ignore"] }));
  children.at(-1).unref();
  return children.at(-1);
}

// On a slow machine that runs other tests, a start takes longer than the default timeout.
const DEV_OPTIONS = ["--any-port", "--timeout", "240", "-o", "json"];

export function startCluster(count, ...settings) {
  const nodes = JSON.parse(
    chronik(["dev", "cluster", count, ...DEV_OPTIONS, ...settings.flatMap((each) => ["--set", each])]),
  );
  process.env.CHRONIK_BOOTSTRAP = nodes.map((node) => node.kafka).join(",");
  return nodes;
}

/** A cluster of one node beside the main one. It runs until `stop`, or until this process ends. */
export function startOtherCluster() {
  const [node] = JSON.parse(chronik("dev cluster 1 --dir other --any-port -o json"));
  const stop = () => {
    process.off("exit", stop);
    chronik("dev stop --kill --dir other");
  };
  process.prependListener("exit", stop);
  return { address: node.kafka, stop };
}

/** A reverse proxy that asks for `login`, passes it on, removes `/kafka` and rewrites Host. Resolves to its port. */
export function startProxy(upstream, login) {
  const proxy = createServer((from, to) => {
    if (from.headers.authorization !== `Basic ${btoa(login)}`)
      return to.writeHead(401, { "WWW-Authenticate": 'Basic realm="proxy"' }).end();
    if (!from.url.startsWith("/kafka")) return to.writeHead(404).end();
    const target = new URL(upstream + from.url.replace(/^\/kafka\/?/, "/"));
    const options = { method: from.method, headers: { ...from.headers, host: target.host }, rejectUnauthorized: false };
    const onward = request(target, options, (answer) => answer.pipe(to.writeHead(answer.statusCode, answer.headers)));
    from.pipe(onward.on("error", () => to.destroy()));
  });
  return new Promise((done) => proxy.listen(0, "127.0.0.1", () => done(proxy.unref().address().port)));
}

process.on("exit", () => {
  children.forEach((child) => child.kill("SIGKILL"));
  chronik("dev stop --kill");
  if (!process.env.KEEP) rmSync(directory, { recursive: true });
});

export async function openPage() {
  const browser = await chromium.launch({
    executablePath: shell("command -v chromium"),
    args: ["--disable-gpu", "--disable-quic", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
  });
  const page = await browser.newPage({ ignoreHTTPSErrors: true, viewport: { width: 1280, height: 800 } });
  page.setDefaultTimeout(Number(process.env.PATIENCE_MS ?? 90000));
  return page;
}
