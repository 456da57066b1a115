// The pictures' own words. Names of nodes, topics and settings are never translated.

import { scene as entries } from "korean";
import { words_in_korean } from "../data/korean";

export type Language = "en" | "ko";

const english = {
  replication: "Replication",
  quorum: "Quorum",
  groups: "Consumer groups",
  pipeline: "JDBC and CDC",
  znodes: "Znodes and sessions",
  services: "Services and queues",
  stores: "Tables and topics",
  subjects: "Pictures",
  nothing: "There is nothing to draw yet.",
  up: "running",
  frozen: "frozen",
  down: "killed",
  off: "powered off",
  cut_link: "Cut the link between {} and {}",
  repair_link: "Repair the link between {} and {}",
  is_cut: "cut",
  side: "Side {}: {}",
  partition: "Partition",
  leader_epoch: "leader epoch {}",
  no_leader: "no leader",
  leader: "leader",
  follower: "follower",
  candidate: "electing",
  prospective: "pre-vote",
  unattached: "no leader",
  resigned: "resigned",
  observer: "observer",
  not_loaded: "log not loaded yet",
  deposed: "still leads, in old epoch {}",
  eligible: "eligible leader",
  elr: "ELR: {}",
  why_no_leader: "No replica that is known to have all committed records is running. The controller waits for one, unless unclean.leader.election.enable is true.",
  in_sync: "in sync",
  out_of_sync: "out of the ISR",
  isr: "ISR: {}",
  acknowledged: "acknowledged to the producer",
  high_watermark: "high watermark {}",
  visible: "Consumers can read the records left of the high watermark. A cell shows its offset, and the epoch of the leader that wrote it.",
  behind: "ends at {}",
  truncated: "truncated {}",
  lost: "lost",
  lost_records: "Acknowledged but lost: {} ({})",
  never_stored: "{} never reached a broker",
  stored_twice: "Stored more than once: {} ({})",
  transaction_cells: "C is a commit marker, and A an abort marker. ✗ marks a record of an aborted transaction, and … one of an open transaction.",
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
  repeated: "processed again: {}",
  read_aborted: "processed although aborted: {}",
  unpin: "Follow the end",
  coordinator: "coordinator {}",
  earlier: "{} more",
  select_row: "Select a row to mark it everywhere. A row turns red when the verdict counts it as harm.",
  as_of: "The last picture before this instant is from {} s.",
};
export type SceneWords = typeof english;

const korean = words_in_korean(english, entries);

export const scene_words = (language: Language): SceneWords => (language === "ko" ? korean : english);

/** Puts values where a text has {}. */
export function filled_with(pattern: string, ...values: (string | number)[]): string {
  let next = 0;
  return pattern.replaceAll("{}", () => String(values[next++]));
}
