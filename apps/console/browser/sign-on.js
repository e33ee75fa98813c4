// Single sign-on with a real Keycloak, behind nginx, on three nodes. Each step builds on those before it.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdirSync } from "node:fs";
import { homedir } from "node:os";
import { dirname } from "node:path";
import { after, test } from "node:test";
import { promisify } from "node:util";
import { freePort, startKeycloak, startNginx, until } from "./sign-on-stage.js";
import { chronik, directory, openPage, program, startCluster } from "./stage.js";
import { manageUsers } from "./user-pages.js";

const [providerPort, proxyPort] = await Promise.all([freePort(), freePort()]);
const issuer = `http://127.0.0.1:${providerPort}/realms/main`;
const base = `http://127.0.0.1:${proxyPort}/kafka/`;
const killKeycloak = startKeycloak(providerPort, base);

process.env.CHRONIK_OPTS = "-XX:TieredStopAtLevel=1 -Dchronik.child.jvm.flags=-XX:TieredStopAtLevel=1";
const SETTINGS = [
  `chronik.oidc.issuer=${issuer}`,
  "chronik.oidc.client.id=chronik",
  "chronik.http.trusted.proxies=127.0.0.1",
  "chronik.sql.nice=0",
  `chronik.storage.url=file://${directory}/store`,
  "chronik.sentinel.enable=false",
  "broker.session.timeout.ms=9000",
  "controller.quorum.fetch.timeout.ms=4000",
];
startCluster(3, ...SETTINGS);
chronik("dev kill 2"); // Only one node can have the port.
const nodes = startCluster(3, ...SETTINGS, `chronik.sql.postgres.listener=127.0.0.1:${await freePort()}`);
chronik("topic create invoices -c chronik.iceberg.enable=true -c chronik.iceberg.commit.interval.ms=500");
chronik("produce invoices", '{"amount":4711}\n');
chronik("security init");
chronik("security acl add Group:billing read topic:invoices");
const { password } = JSON.parse(chronik("security user set admin --generate -o json"));
chronik("security finish");
startNginx(proxyPort, nodes);
await until(async () => (await fetch(issuer)).ok);

const page = await openPage();
after(() => page.context().browser().close());
const see = (text) => page.getByText(text).filter({ visible: true }).first().waitFor();
const click = (name) => page.getByRole("button", { name, exact: true }).first().click();
const look = (name) => page.screenshot({ path: `target/screenshots/sign-on-${name}.png`, fullPage: true });

// Ann's machine has none of the administrator's files and variables.
const home = `${directory}/ann`;
mkdirSync(home);
const python = `${process.env.CHRONIK_CACHE ?? `${homedir()}/.cache/chronik`}/python/venv/bin`;
const env = {
  ...process.env,
  PATH: `${dirname(program)}:${process.env.PATH}`,
  CHRONIK_LOGIN_DIR: home,
  CHRONIK_BOOTSTRAP: undefined,
  PYICEBERG_HOME: home,
};
const asAnn = (line) => promisify(execFile)("bash", ["--norc", "-ec", line], { cwd: home, env, timeout: 300000 });

const SCAN =
  "import pyiceberg.catalog as c; print(c.load_catalog('kafka').load_table('chronik.invoices').scan().to_arrow().to_pylist())";
/** Each client's command, and its error after a revocation. */
const CLIENTS = [
  [". ./psql.env; psql -c 'SELECT amount FROM invoices'", /FATAL/],
  [`${python}/python -c "${SCAN}"`, /Unauthorized|401/],
  ["kcat -F kcat.conf -C -e -m 2 -t invoices", /SASL authentication error/],
  [`curl -fsS -K curl.conf ${base}v1/topics/invoices/records`, /401/],
  [`chronik sql -b ${nodes[2].kafka} 'SELECT amount FROM invoices'`, /was revoked; run `chronik login/],
];

async function enterPassword(user) {
  await page.locator("#username").fill(user);
  await page.locator("#password").fill("secret");
  await page.locator("#kc-login").click();
}

/** Runs a login command, and opens the page that it prints. */
async function logInFromShell(line, confirm) {
  const running = asAnn(line);
  let printed = "";
  running.child.stderr.on("data", (text) => (printed += text));
  await page.goto(await Promise.race([running, until(() => /^ {2}(http\S+)\n/m.exec(printed)[1])]));
  await confirm();
  assert.match((await running).stdout, /as User:sso:ann/);
}

test("a login begins on one node, ends on a second, and opens the wanted page on a third", async () => {
  await page.goto(`${base}#/topics/invoices`);
  await see(`redirect URI ${base}`);
  await look("login");
  await click("Log in with single sign-on");
  await enterPassword("ann");
  await see("4711");
  assert.equal(page.url(), `${base}#/topics/invoices`);
  await page.getByRole("link", { name: "sso:ann" }).click();
  await see("of 300");
});

test("after a logout the provider asks again, and its admin is not the cluster's", async () => {
  await click("Log out");
  await page.locator("#kc-logout").click(); // Keycloak asks, because Ann's ID token is too long for a URL.
  await click("Log in with single sign-on");
  await enterPassword("admin");
  await see("sso:admin");
  await page.goto(`${base}#/security`);
  await see("CLUSTER_AUTHORIZATION_FAILED");
  await click("Log out");
  await page.waitForURL(base);
});

test("a redirect that this tab did not ask for logs nobody in", async () => {
  await page.goto(`${base}?code=stolen&state=other`);
  await see("did not begin in this tab");
});

test("chronik login works with a device code and with a browser, and then so do all clients", async () => {
  await logInFromShell(`chronik login --device ${base}`, async () => {
    await enterPassword("ann");
    await click("Yes");
  });
  await logInFromShell("BROWSER=true chronik login", () => see("return to the terminal"));
  const files = { psql: "psql.env", pyiceberg: ".pyiceberg.yaml", librdkafka: "kcat.conf", curl: "curl.conf" };
  for (const [client, file] of Object.entries(files)) await asAnn(`chronik login --print ${client} >${file}`);
  await until(async () => (await asAnn("chronik iceberg status invoices -o json")).stdout.includes('"rows":1'));
  for (const [line] of CLIENTS) assert.match((await asAnn(line)).stdout, /4711/, line);
});

test("a service's own token has its groups", async () => {
  const body = new URLSearchParams("grant_type=client_credentials&client_id=loader&client_secret=secret");
  const tokens = await (await fetch(`${issuer}/protocol/openid-connect/token`, { method: "POST", body })).json();
  const headers = { Authorization: `Bearer ${tokens.access_token}` };
  assert.match(await (await fetch(`${base}v1/topics/invoices/records`, { headers })).text(), /4711/);
});

test("passwords and earlier logins work while the provider is down", async () => {
  killKeycloak();
  await page.goto(`${base}#/security`);
  await click("Log in with single sign-on");
  await see("cannot reach the identity provider");
  await page.getByLabel("User").fill("admin");
  await page.getByLabel("Password").fill(password);
  await click("Log in");
  await manageUsers(page, look);
  assert.match((await asAnn("chronik topic list")).stdout, /invoices/);
});

test("within 5 s of a revocation an open connection is closed, and all clients fail", async (context) => {
  const consumer = asAnn("exec kcat -F kcat.conf -C -u -t invoices");
  consumer.catch(() => {});
  context.after(() => consumer.child.kill());
  let printed = "";
  for (const stream of [consumer.child.stdout, consumer.child.stderr]) stream.on("data", (text) => (printed += text));
  await until(() => printed.includes("4711"));
  await page.goto(`${base}#/security/logins?filter=sso:ann`);
  await click("Revoke");
  const began = Date.now();
  await page.locator("dialog").getByRole("button", { name: "Revoke" }).click();
  await until(() => /SASL authentication error|Disconnected/.test(printed));
  const tookMs = Date.now() - began;
  context.diagnostic(`the connection was closed after ${tookMs} ms`);
  assert.ok(tookMs < 5000);
  await Promise.all(CLIENTS.map(([line, stderr]) => assert.rejects(asAnn(line), { stderr }, line)));
});
