// The pictures' own words. Names of nodes, topics and settings are never translated.

import { scene as entries } from "korean";
import { words_in_korean } from "../data/korean";

export type Language = "en" | "ko";

const english = {
  replication: "Replication",
  quorum: "Quorum",
  groups: "Consumer groups",
  pipeline: "JDBC and CDC",
  subjects: "Pictures",
  nothing: "No topic has records yet.",
  up: "running",
  frozen: "frozen",
  down: "killed",
  off: "powered off",
  cut_link: "Cut the link between {} and {}",
  repair_link: "Repair the link between {} and {}",
  is_cut: "cut",
  partition: "Partition",
  leader_epoch: "leader epoch {}",
  no_leader: "no leader",
  leader: "leader",
  follower: "follower",
  candidate: "electing",
  observer: "observer",
  in_sync: "in sync",
  out_of_sync: "out of the ISR",
  isr: "ISR: {}",
  acknowledged: "acknowledged to the producer",
  high_watermark: "high watermark {}",
  visible: "Consumers can read the records left of the high watermark. A cell shows its offset, and the epoch of the leader that wrote it.",
  behind: "ends at {}",
  truncated: "truncated {}",
  lost: "lost",
  lost_records: "Acknowledged but lost: {}. The new leader did not have them.",
  offsets: "offsets {}",
  log_of: "Log of {}: ends at offset {}",
  epoch: "epoch {}",
  chose: "chose {}",
  votes: "{} of {}",
  majority: "Majority, {} of {}: can elect a leader and commit",
  minority: "No majority, {} of {}: cannot commit",
  voters_running: "{} of {} voters are running; a majority is {}",
  not_running: "Not running",
  observers: "Observers, which do not vote",
  zookeeper_log: "A cell is a transaction, with its epoch. It is dashed until a majority has it.",
  kraft_log: "A cell is a committed record of the metadata log, with its epoch.",
  group: "Group {}",
  generation: "generation {}",
  stable: "stable",
  rebalancing: "rebalancing",
  empty: "no members",
  idle: "has no partition",
  still_member: "keeps its partitions until its session expires",
  unowned: "No owner",
  position: "position {}",
  committed: "committed {}",
  nothing_committed: "nothing committed",
  lag: "lag {}",
  skipped: "{} skipped",
  group_cells: "Solid records are committed. Striped ones are read but not committed: a new owner reads them again.",
  source: "Source table",
  binlog: "Binary log",
  wal: "Write-ahead log",
  no_log: "This server writes no binary log.",
  topic: "Topic",
  target: "Target table",
  polls: "{} polls the table",
  reads_log: "{} reads the log",
  failed: "failed",
  no_target: "Nothing written yet.",
  no_source: "No source connector has read a row yet.",
  earlier: "{} more",
  tombstone: "tombstone",
  duplicate: "duplicate",
  stale: "stale, {} s",
  missing: "missing, {} s",
  deleted: "not deleted, {} s",
  select_row: "Select a row to mark it everywhere. A difference turns red when a poll has missed it, or after 10 s.",
};
export type SceneWords = typeof english;

const korean = words_in_korean(english, entries);

export const scene_words = (language: Language): SceneWords => (language === "ko" ? korean : english);

/** Puts values where a text has {}. */
export function filled_with(pattern: string, ...values: (string | number)[]): string {
  let next = 0;
  return pattern.replaceAll("{}", () => String(values[next++]));
}
