// The commands with which tutorials start, find and stop servers.

import { type Picture, type Tier, by_name } from "../scene/picture";
import { filled_with } from "../scene/words";
import type { Words } from "./words";

export interface Answer {
  steps?: string[];
  printed?: string;
}

const programs: Partial<Record<Tier, { name: string; port: number; pid: number }>> = {
  zookeeper: { name: "QuorumPeerMain", port: 2181, pid: 2100 },
  controller: { name: "Kafka", port: 9093, pid: 3100 },
  broker: { name: "Kafka", port: 9092, pid: 4100 },
  worker: { name: "ConnectDistributed", port: 8083, pid: 5100 },
};
const scripts: Record<string, Tier> = { kafka: "broker", zookeeper: "zookeeper", connect: "worker" };

export const nodes_of = (picture: Picture, tier: Tier): string[] => [...picture.nodes.keys()].filter((node) => picture.nodes.get(node)!.tier === tier).sort(by_name);

/** Returns nothing for any other command. */
export function server_command(line: string, picture: Picture, words: Words): Answer | undefined {
  const is_down = (node: string) => ["down", "off"].includes(picture.nodes.get(node)!.state);
  const processes = Object.entries(programs).flatMap(([tier, program]) =>
    nodes_of(picture, tier as Tier).map((node, index) => ({ ...program, node, pid: program.pid + index + 1 })).filter(({ node }) => !is_down(node)),
  );
  const [command, ...rest] = line.replace(/^(sudo|nohup)\s+/, "").split(/\s+/);
  const script = /(?:^|[\\/])(?:(kafka|zookeeper)-server-(start|stop)|(connect)-distributed)(?:\.sh|\.bat)?"?$/.exec(command);
  if (script) {
    const nodes = nodes_of(picture, scripts[script[1] ?? script[3]]);
    const stops = script[2] === "stop";
    const chosen = nodes.filter((node) => is_down(node) !== stops);
    if (chosen.length === 0) return { printed: nodes.length === 0 || stops ? words.no_such_server : filled_with(words.already_running, nodes.join(", ")) };
    return { steps: chosen.map((node) => `${stops ? "kill" : "start"} ${node}`), printed: filled_with(stops ? words.killed_servers : words.started_servers, chosen.join(", ")) };
  }
  if (command === "jps") return { printed: processes.map(({ pid, name, node }) => `${pid} ${name} (${node})`).join("\n") };
  if (command === "lsof") {
    const listening = processes.filter(({ port }) => !/:\d/.test(line) || line.includes(`:${port}`));
    const lines = listening.map(({ pid, node, port }) => `java    ${pid} kafka IPv4 TCP  ${node}:${port} (LISTEN)`);
    return { printed: lines.length > 0 ? ["COMMAND PID  USER  TYPE NODE NAME", ...lines].join("\n") : "" };
  }
  if (command !== "kill") return undefined;
  const victim = processes.find(({ pid }) => rest.includes(String(pid)));
  if (!victim) return { printed: `kill: (${rest.at(-1) ?? ""}) - No such process` };
  if (/^-(SIG)?(STOP|CONT)$/.test(rest[0])) return { steps: [`${rest[0].endsWith("STOP") ? "pause" : "resume"} ${victim.node}`], printed: "" };
  return { steps: [`kill ${victim.node}`], printed: filled_with(words.killed_servers, victim.node) };
}
