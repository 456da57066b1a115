// The platform of `logquake serve`. Real clients set its pace, so the page can look back but not change the past.

import { batch, signal } from "@preact/signals";
import { parsed } from "../data/run";
import type { Fact } from "../scene/fact";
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

const most_facts = 200_000;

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
    let facts: Fact[] = [];
    events.addEventListener("facts", ({ data }: MessageEvent<string>) => (facts = parsed(data) as Fact[]));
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
    this.verdicts.value = [{ at_ns: now_ns ?? this.clock.head.value, verdict }];
    if (scenario !== undefined) this.name.value = scenario;
    if (tables) this.tables.value = [flow_table(verdict.flows), ...tables];
  }

  private add_facts(facts: Fact[], now_ns: number): void {
    const { clock } = this;
    const head = Math.max(now_ns, facts.at(-1)?.at_ns ?? 0);
    const cursor = clock.is_at_head ? head : clock.cursor.value;
    if (clock.facts.length > most_facts) {
      // The events that built the scene are few; most are of single records.
      const kept = clock.facts.filter((fact, index) => index > most_facts / 2 || !/batch-appended|acknowledged|advanced|row-|record-|committed|zookeeper\.(app|del)/.test(fact.kind));
      clock.reset(kept, 0, head, cursor);
    }
    clock.add(facts, head);
    clock.seek(cursor);
  }
}
