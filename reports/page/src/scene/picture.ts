// What the engine draws of one instant. harness/picture/picture.h describes each field.

/** It is one string, or the English and the Korean one. */
export type Text = string | [string, string];
export type Subject = "replication" | "quorum" | "groups" | "pipeline" | "znodes" | "services" | "stores";
export type Tier = "client" | "broker" | "controller" | "zookeeper" | "database" | "worker";
export type Tone = "plain" | "good" | "waiting" | "warning" | "wrong";
export type Mark =
  | "stored" | "acknowledged" | "lost" | "duplicate" | "open" | "aborted" | "commit_marker" | "abort_marker" | "repeated" | "skipped" | "read_aborted";

export interface Span {
  first: number;
  last: number;
  epoch: number;
  mark: Mark;
}

export interface Node {
  tier: Tier;
  state: "up" | "frozen" | "down" | "off";
  zone: string;
  side: number;
  roles: Text[];
}

export interface Wire {
  one: string;
  other: string;
  is_cut: boolean;
  is_used: boolean;
}

export interface Replica {
  start: number;
  end: number;
  leads_in: number;
  is_loaded: boolean;
  log: Span[];
  truncated: Span[];
  truncated_at: number;
  appended_at: number;
}

export interface Partition {
  leader: string;
  epoch: number;
  isr: string[];
  elr: string[];
  high_watermark: number;
  replicas: Record<string, Replica>;
  fates: Span[];
  transactions: Span[];
  lost: number;
  never_stored: number;
  duplicated: number;
}

export interface Reading {
  first: number;
  position: number;
  committed: number;
  marks: Span[];
  repeated: number;
  skipped: number;
}

export interface Group {
  is_rebalancing: boolean;
  generation: number;
  coordinator: string;
  members: Record<string, { node: string; partitions: string[] }>;
  partitions: Record<string, Reading>;
}

export interface Voter {
  role: "leader" | "follower" | "candidate" | "prospective" | "unattached" | "resigned" | "observer";
  epoch: number;
  choice: string;
  supporters: number;
  entries: { id: number; label: number; epoch: number; is_committed: boolean }[];
  appended_at: number;
}

export interface Quorum {
  members: Record<string, Voter>;
  sides: { nodes: string[]; has_majority: boolean }[];
}

export interface Item {
  prefix: Text;
  text: Text;
  flag: Text;
  tone: Tone;
  key: string;
  at: number;
}

export interface Card {
  subject: Subject;
  row: string;
  kind: string;
  title: Text;
  name: string;
  node: string;
  feeder: { name: string; does: Text; state: Text; error: Text; tone: Tone };
  note: Text;
  error: Text;
  items: Item[];
  more: number;
}

export interface Sections {
  nodes: Node;
  wires: Wire;
  partitions: Partition;
  groups: Group;
  quorums: Quorum;
  cards: Card;
  metrics: number;
  measures: number;
  verdicts: unknown;
}

/** `at_ns` is the instant of the frame. */
export type Picture = { [Section in keyof Sections]: Map<string, Sections[Section]> } & { at_ns: number };

export const second = 1e9;

export const by_name = (one: string, other: string): number => one.localeCompare(other, "en", { numeric: true });

export const wire_between = (picture: Picture, one: string, other: string): Wire | undefined =>
  picture.wires.get(`${one} ${other}`) ?? picture.wires.get(`${other} ${one}`);

export const span_at = (spans: Span[], offset: number): Span | undefined => spans.findLast(({ first, last }) => first <= offset && offset <= last);

/** Returns the tabs that have something to show. */
export function subjects_of({ cards, partitions, groups, quorums }: Picture): Subject[] {
  const of_cards = new Set([...cards.values()].map((card) => card.subject));
  const has: Record<Subject, boolean> = {
    pipeline: of_cards.has("pipeline"),
    services: of_cards.has("services"),
    replication: partitions.size > 0,
    groups: groups.size > 0 || of_cards.has("groups"),
    quorum: quorums.size > 0,
    znodes: of_cards.has("znodes"),
    stores: of_cards.has("stores") && !of_cards.has("pipeline") && !of_cards.has("services"),
  };
  return (Object.keys(has) as Subject[]).filter((subject) => has[subject]);
}

/** It is `Map.groupBy`, which the phones that get the recorded lessons may lack. */
export function grouped<Item, Key>(items: Item[], key_of: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) groups.set(key_of(item), [...(groups.get(key_of(item)) ?? []), item]);
  return groups;
}
