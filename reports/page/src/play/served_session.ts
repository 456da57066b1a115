// The platform of `logquake serve`. Real clients set its pace, so the page can look back but not change the past.

import { batch, signal } from "@preact/signals";
import { parsed } from "../data/run";
import type { Frame } from "../scene/film";
import type { Fact } from "./fact";
import { Session } from "./session";
import type { Verdict } from "./simulator";

export interface StatusTable {
  title: string;
  columns: string[];
  rows: { cells: string[]; troubled: boolean; internal: boolean }[];
}

interface Flow {
  from: string;
  to: string;
  total: number;
  lost: number;
  duplicated: number;
  stale: number;
  pending: number;
}

/** See GET /state in docs/real-clients.md. The last one has only the verdict. */
interface State {
  scenario?: string;
  now_ns?: number;
  tables?: StatusTable[];
  verdict?: Verdict & { flows: Flow[] };
}

const most_events = 20_000;

function flow_table(flows: Flow[]): StatusTable {
  const counts = ["total", "lost", "duplicated", "stale", "pending"] as const;
  const rows = flows.map((flow) => ({
    cells: [`${flow.from} → ${flow.to}`, ...counts.map((count) => flow[count].toLocaleString("en"))],
    troubled: flow.lost + flow.duplicated + flow.stale > 0,
    internal: false,
  }));
  return { title: "Data flows", columns: ["flow", ...counts], rows };
}

export class ServedSession extends Session {
  readonly name = signal("");
  readonly tables = signal<StatusTable[]>([]);

  constructor() {
    super();
    // The facts come in the same stream as the states, because the server exits after the last state.
    const events = new EventSource("events?facts");
    let facts: (Fact | Frame)[] = [];
    events.addEventListener("facts", ({ data }: MessageEvent<string>) => (facts = parsed(data) as (Fact | Frame)[]));
    events.onmessage = ({ data }: MessageEvent<string>) => {
      const state = JSON.parse(data) as State;
      if (state.verdict?.final) events.close();
      batch(() => {
        this.add_facts(facts, state.now_ns ?? this.clock.head.value);
        this.take(state);
      });
    };
    events.onerror = () => {
      // Another session may start on the same port, with other nodes.
      events.onopen = () => location.reload();
      this.running.value = false;
      this.failure.value = "the connection was lost; see the output of logquake serve";
    };
  }

  async act(...steps: string[]): Promise<boolean> {
    this.clock.seek(this.clock.head.value);
    try {
      for (const body of steps) {
        const reply = (await (await fetch("ctl", { method: "POST", body })).json()) as { code: number; said: string };
        this.refusal.value = reply.code === 0 ? "" : reply.said;
        if (reply.code !== 0) return false;
      }
      return true;
    } catch (error) {
      return this.report(error);
    }
  }

  private take({ scenario, now_ns, tables, verdict }: State): void {
    if (!verdict) return;
    this.running.value = !verdict.final;
    this.outcome.value = { at_ns: now_ns ?? this.clock.head.value, verdict };
    if (scenario !== undefined) this.name.value = scenario;
    if (tables) this.tables.value = [flow_table(verdict.flows), ...tables];
  }

  private add_facts(facts: (Fact | Frame)[], now_ns: number): void {
    const { clock } = this;
    const head = Math.max(now_ns, facts.at(-1)?.at_ns ?? 0);
    const cursor = clock.is_at_head ? head : clock.cursor.value;
    // The server sends a whole frame from time to time, and the page forgets what came before it.
    const whole = facts.findLastIndex((each) => "is_whole" in each && each.is_whole);
    if (whole >= 0) clock.reset(facts, facts[whole].at_ns, head, cursor);
    else clock.add(facts, head);
    if (clock.notable.length > 2 * most_events) clock.notable.splice(0, most_events);
    clock.seek(cursor);
  }
}
