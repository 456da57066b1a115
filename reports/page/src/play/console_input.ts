// What a line at the console means: steps, an answer of the page, a change of prompt, or several of these.

import type { Picture } from "../scene/picture";
import { type Answer, nodes_of, server_command } from "./server_commands";
import type { Terminal } from "./terminal";
import type { Words } from "./words";

export type Meaning = Answer & { change?: Partial<Terminal> };

const sql_start = /^(select|insert|update|delete|replace|create|drop|alter|truncate|show|desc|describe|use|begin|start|commit|rollback|grant|set)[\s;]/i;
const sql_client = /^(?:\S*[\\/])?(mysql|mariadb|psql)(?:\.exe)?(\s.*)?$/s;
const pasted_prompt = /^(?:\$ |mysql> ?|MariaDB \[[^\]]*\]> ?|\w+=[#>] )/;
const here_document = /<<-?\s*['"]?(\w+)/;

function json_in(text: string): Record<string, unknown> | undefined {
  try {
    return JSON.parse(text) as Record<string, unknown>;
  } catch {
    return undefined;
  }
}

/** Whether Enter begins another line of the same command. A blank line ends a statement or a body all the same. */
export function is_incomplete(typed: string, { mode }: Terminal): boolean {
  if (mode === "producer") return false;
  const text = typed.trim();
  const end = here_document.exec(text)?.[1];
  if (end && mode === "shell") return !text.split("\n").slice(1).includes(end);
  if (typed.endsWith("\n")) return false;
  if (mode !== "shell") return text !== "" && !/;$|^(exit|quit|use\s|\\)/i.test(text);
  return /[\\^`]$/.test(typed) || (text.startsWith("{") && !json_in(text));
}

/** Returns "shop" for `-u root -p shop`. */
function database_argument(options: string): string | undefined {
  const named = /(?:-D|-d|--database|--dbname)[= ]\s*(\w+)/.exec(options)?.[1];
  return named ?? /(?:^|\s)(\w+)\s*$/.exec(options.replace(/\s(?:-[uUhP]|--user|--host|--port)\s+\S+|\s-p\s+\d+/g, ""))?.[1];
}

/** The server keeps MariaDB's present database in its session. psql connects anew for each database. */
function query(text: string, terminal: Terminal, picture: Picture): string {
  const server = terminal.server || (nodes_of(picture, "database")[0] ?? "database-1");
  return `query ${server}${terminal.database && ` use=${terminal.database}`} within=0s: ${text}`;
}

function start_client(name: string, options: string, terminal: Terminal, picture: Picture): Meaning {
  const statement = /\s(?:-e|-c|--execute)[= ]?\s*(["'])(.*)\1/s.exec(options);
  const rest = options.replace(statement?.[0] ?? "", "");
  const database = database_argument(rest) ?? "";
  const host = /\s(?:-h|--host)[= ]?\s*(\S+)/.exec(rest)?.[1] ?? "";
  const session = { mode: name === "psql" ? "psql" : "mysql", server: picture.nodes.has(host) ? host : "", database: name === "psql" || statement ? database : "" } as const;
  const ask = (text: string) => [query(text, { ...terminal, ...session }, picture)];
  if (statement) return { steps: ask(statement[2]) };
  return database && name !== "psql" ? { change: session, steps: ask(`use ${database};`) } : { change: session, printed: "" };
}

function shell_command(text: string, terminal: Terminal, words: Words): Meaning {
  const { files } = terminal;
  const written = /^(?:cat|echo|printf)\s/.test(text) ? /(?:^|\s)(>>?)\s*([^\s<>|;&'"]+)(?=\s*$|\s*<<)/.exec(text.startsWith("cat") ? text.split("\n")[0] : text) : null;
  if (written && !/\|\s*\S*kafka-/.test(text)) {
    const [, sign, name] = written;
    const earlier = sign === ">>" ? (files.find(([each]) => each === name)?.[1] ?? "") : "";
    return { printed: "", change: { files: [...files.filter(([each]) => each !== name), [name, `${earlier}${text}\n`]] } };
  }
  if (/^ls\b/.test(text)) return { printed: files.map(([name]) => name).join("\n") };
  if (/^(cd|export|mkdir)\s[^\n;&]*$/.test(text)) return { printed: words.does_nothing };
  const used = files.filter(([name]) => text.includes(name)).map(([, commands]) => commands);
  if (/^cat\s+\S+$/.test(text) && used.length > 0) return { printed: used.join("").replace(/^cat .*<<.*\n|^\w+\n$/gm, "") };
  return { steps: [`shell operator-1 within=0s: ${used.join("")}${text}`] };
}

/** Invariant: a step holds the typed text unchanged, but for its prompt and for PowerShell's spellings. */
export function interpret(typed: string, terminal: Terminal, picture: Picture, words: Words): Meaning {
  if (terminal.mode === "producer") return shell_command([terminal.producer, ...typed.split("\n").map((line) => `>${line}`)].join("\n"), terminal, words);
  const text = typed.trim().replace(pasted_prompt, "");
  if (!text) return {};
  if (/^(exit|quit|\\q);?$/i.test(text)) return { printed: "", change: { mode: "shell" } };
  const client = sql_client.exec(text);
  if (client) return start_client(client[1], client[2] ?? "", terminal, picture);
  const connects = terminal.mode === "psql" && /^\\c(?:onnect)?\s+(\w+)/.exec(text);
  if (connects) return { change: { database: connects[1] }, steps: [query("select current_database();", { ...terminal, database: connects[1] }, picture)] };
  if (terminal.mode !== "shell" || sql_start.test(text)) return { steps: [query(text, terminal, picture)] };

  if (text.startsWith("{")) {
    const body = json_in(text);
    const connector = body && !body.config && body["connector.class"] ? JSON.stringify({ name: body.name, config: body }) : text;
    return shell_command(`curl -X POST localhost:8083/connectors -H "Content-Type: application/json" -d '${connector.replaceAll("'", "'\\''")}'`, terminal, words);
  }
  // In PowerShell, `curl` is another command, and a backtick continues a line.
  const command = text.replace(/^curl\.exe /, "curl ").replace(/ `\n/g, " ");
  const waits_for_input = /^\S*kafka-console-producer/.test(command) && !/[<|]|[^\\^]\n/.test(command);
  if (waits_for_input) return { printed: "", change: { mode: "producer", producer: command } };
  return (command.includes("\n") ? undefined : server_command(command, picture, words)) ?? shell_command(command, terminal, words);
}
