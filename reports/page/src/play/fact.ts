// A trace event, as in trace.jsonl. The page lists events, and draws nothing from them.

export interface Fact {
  at_ns: number;
  node: string;
  kind: string;
  sentence: string;
  /** The engine translates the sentence of a fault. */
  ko?: string;
  fields: Record<string, unknown>;
}

export const field = (fact: Fact, name: string): string => String(fact.fields[name] ?? "");
