// A trace event, as in trace.jsonl. All pictures are folded from these, in the playground and in a report.

export interface Fact {
  at_ns: number;
  node: string;
  kind: string;
  level: "trace" | "debug" | "info" | "warn" | "error";
  sentence: string;
  /** The engine translates the sentence of a fault. */
  ko?: string;
  fields: Record<string, unknown>;
}

export const second = 1e9;

export const text = (fact: Fact, name: string): string => String(fact.fields[name] ?? "");
export const number = (fact: Fact, name: string): number => Number(fact.fields[name] ?? -1);
export const list = <T>(fact: Fact, name: string): T[] => (fact.fields[name] as T[] | undefined) ?? [];

export function entry<K, V>(map: Map<K, V>, key: K, make: () => V): V {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = make()));
  return value;
}

/** Keeps the newest entries. Invariant: afterwards the list has at most twice `most`. */
export function append<T>(items: T[], item: T, most: number): void {
  if (items.push(item) > 2 * most) items.splice(0, items.length - most);
}

export const by_name = (one: string, other: string): number => one.localeCompare(other, "en", { numeric: true });

/** "orders" of "orders-0", and "broker" of "broker-2". */
export const stem = (name: string): string => name.replace(/-\d+$/, "");

export const is_internal = (partition: string): boolean =>
  /^(__|connect-(offsets|status|configs)-\d)/.test(partition) || /schema.?(history|changes)/.test(partition);
