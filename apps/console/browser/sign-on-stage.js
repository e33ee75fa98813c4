// Keycloak and nginx on loopback. Both run until this process ends.
import { execFileSync, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { setTimeout } from "node:timers/promises";
import { background, directory } from "./stage.js";

// Keycloak would look for SSSD on the machine's D-Bus.
process.env.DBUS_SYSTEM_BUS_ADDRESS = `unix:path=${directory}/no-bus`;

const output = (program, ...args) => execFileSync(program, args, { encoding: "utf8", stdio: "pipe" }).trim();

export async function until(condition) {
  for (const end = Date.now() + 600000; Date.now() < end; await setTimeout(200)) {
    const result = await Promise.resolve()
      .then(condition)
      .catch(() => false);
    if (result) return result;
  }
  throw new Error(`timeout: ${condition}`);
}

export const freePort = () =>
  new Promise((done) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = server.address();
      server.close(() => done(port));
    });
  });

const mapper = (kind, config) => ({
  name: kind,
  protocol: "openid-connect",
  protocolMapper: `oidc-${kind}-mapper`,
  config: { "access.token.claim": "true", ...config },
});
const GROUPS = mapper("group-membership", { "claim.name": "groups", "full.path": "false", "id.token.claim": "true" });
const person = (username, groups) => ({
  username,
  groups,
  enabled: true,
  firstName: username,
  lastName: "Test",
  email: `${username}@example.com`,
  credentials: [{ type: "password", value: "secret" }],
});

/** Ann is in `billing` and 299 other groups, the service `loader` in `billing`, and the provider's admin in none. */
function realm(consoleUrl) {
  const groups = ["billing", ...Array.from({ length: 299 }, () => randomUUID())];
  return {
    realm: "main",
    enabled: true,
    groups: groups.map((name) => ({ name })),
    users: [
      person("ann", groups),
      person("admin", []),
      { username: "service-account-loader", enabled: true, serviceAccountClientId: "loader", groups: ["billing"] },
    ],
    clients: [
      {
        clientId: "chronik",
        publicClient: true,
        redirectUris: [consoleUrl, "http://127.0.0.1/callback"],
        protocolMappers: [GROUPS],
        attributes: { "oauth2.device.authorization.grant.enabled": "true", "pkce.code.challenge.method": "S256" },
      },
      {
        clientId: "loader",
        secret: "secret",
        serviceAccountsEnabled: true,
        protocolMappers: [GROUPS, mapper("audience", { "included.client.audience": "chronik" })],
      },
    ],
  };
}

/** Returns the function that kills it. */
export function startKeycloak(port, consoleUrl) {
  const home = `${directory}/keycloak`;
  cpSync(output("../../testing/integration-tests/keycloak.sh"), home, { recursive: true, preserveTimestamps: true });
  mkdirSync(`${home}/data/import`, { recursive: true });
  writeFileSync(`${home}/data/import/main-realm.json`, JSON.stringify(realm(consoleUrl)));
  const java = [`JAVA_HOME=${output("../../chronik", "--java-home")}`, "JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1"];
  const http = `--http-enabled=true --http-host=127.0.0.1 --http-port=${port} --hostname-strict=false`;
  const start = `start --optimized --import-realm --cache=local --log=file ${http}`;
  // In a process group of its own, because the JVM is a child of the script.
  const script = spawn("env", [...java, `${home}/bin/kc.sh`, ...start.split(" ")], { detached: true, stdio: "ignore" });
  script.unref();
  const kill = () => {
    process.off("exit", kill);
    if (script.exitCode === null) process.kill(-script.pid, "SIGKILL");
  };
  process.prependListener("exit", kill);
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
  return kill;
}

/** Below /kafka, a login begins on the first node and ends on the second. All else goes to the third. */
export function startNginx(port, [first, second, third]) {
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (kind) => `${kind}_temp_path nginx-${kind};`,
  );
  writeFileSync(
    `${directory}/nginx.conf`,
    `daemon off; master_process off; pid nginx.pid; error_log nginx.log; events {}
    http {
      access_log off; ${temporary.join(" ")}
      server {
        listen 127.0.0.1:${port};
        proxy_http_version 1.1;
        proxy_set_header Host $http_host;
        proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
        proxy_set_header X-Forwarded-Proto $scheme;
        location = /kafka/v1/session/sso/begin { proxy_pass https://${first.http}/v1/session/sso/begin; }
        location = /kafka/v1/session/sso/finish { proxy_pass https://${second.http}/v1/session/sso/finish; }
        location /kafka/ { proxy_pass https://${third.http}/; }
      }
    }`,
  );
  background([`PATH=${process.env.PATH}:/usr/sbin`, "nginx", "-p", directory, "-c", "nginx.conf"], "env");
}
