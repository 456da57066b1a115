// What the playground and a report draw of one instant, as plain values. The page only lays them
// out; reports/page/src/scene/picture.ts has the same types.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/fields.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"

namespace logquake::scenario::picture {

/// The tab on which something is drawn. The tabs `pipeline` and `services` also show the `stores`.
enum class Subject : std::uint8_t {
  replication,
  quorum,
  groups,
  pipeline,
  znodes,
  services,
  stores
};
constexpr std::array<Subject, 7> every(Subject) {
  using enum Subject;
  return {replication, quorum, groups, pipeline, znodes, services, stores};
}
constexpr std::string_view name_of(Subject subject) {
  constexpr std::array names{"replication", "quorum",   "groups", "pipeline",
                             "znodes",      "services", "stores"};
  return names.at(static_cast<std::size_t>(subject));
}

enum class Tier : std::uint8_t { client, broker, controller, zookeeper, database, worker };
constexpr std::array<Tier, 6> every(Tier) {
  using enum Tier;
  return {client, broker, controller, zookeeper, database, worker};
}
constexpr std::string_view name_of(Tier tier) {
  constexpr std::array names{"client", "broker", "controller", "zookeeper", "database", "worker"};
  return names.at(static_cast<std::size_t>(tier));
}

/// Only what the ledger counts as harm, and an error, is `wrong`.
enum class Tone : std::uint8_t { plain, good, waiting, warning, wrong };
constexpr std::array<Tone, 5> every(Tone) {
  using enum Tone;
  return {plain, good, waiting, warning, wrong};
}
constexpr std::string_view name_of(Tone tone) {
  constexpr std::array names{"plain", "good", "waiting", "warning", "wrong"};
  return names.at(static_cast<std::size_t>(tone));
}

/// What is known of the record at an offset. The last three marks are those of a consumer group.
enum class Mark : std::uint8_t {
  stored,
  acknowledged,
  lost,
  duplicate,
  open,
  aborted,
  commit_marker,
  abort_marker,
  repeated,
  skipped,
  read_aborted
};
constexpr std::array<Mark, 11> every(Mark) {
  using enum Mark;
  return {stored,        acknowledged, lost,     duplicate, open,        aborted,
          commit_marker, abort_marker, repeated, skipped,   read_aborted};
}
constexpr std::string_view name_of(Mark mark) {
  constexpr std::array names{"stored",   "acknowledged", "lost",          "duplicate",
                             "open",     "aborted",      "commit_marker", "abort_marker",
                             "repeated", "skipped",      "read_aborted"};
  return names.at(static_cast<std::size_t>(mark));
}

/// Consecutive offsets with the same leader epoch and mark.
struct Span {
  std::int64_t first = 0;
  std::int64_t last = 0;
  std::int32_t epoch = 0;
  Mark mark = Mark::stored;
  bool operator==(const Span&) const = default;
  LOGQUAKE_FIELDS(first, last, epoch, mark);
};

struct Node {
  std::string group{};
  Tier tier = Tier::client;
  std::string state{};  // "up", "frozen", "down" or "off"
  std::string zone{};
  std::int32_t side = 0;  // of a network partition; side 0 is the largest
  std::vector<Phrase> roles{};
  /// It is higher for a node with a leading role. Faults are repeated in this order.
  std::int32_t precedence = 0;
  bool operator==(const Node&) const = default;
  LOGQUAKE_FIELDS(tier, state, zone, side, roles);
};

struct Wire {
  std::string one{};
  std::string other{};
  bool is_cut = false;   // in one direction or both
  bool is_used = false;  // The nodes have had a connection, or are servers of one kind.
  bool operator==(const Wire&) const = default;
  LOGQUAKE_FIELDS(one, other, is_cut, is_used);
};

struct Replica {
  std::int64_t start = 0;
  std::int64_t end = 0;
  std::int32_t leads_in = -1;  // the epoch in which this broker believes that it is the leader
  bool is_loaded = true;       // after a crash, `log` is the old one until the broker has loaded it
  std::vector<Span> log{};
  std::vector<Span> truncated{};  // by its last truncation
  Instant truncated_at{};
  Instant appended_at{};
  bool operator==(const Replica&) const = default;
  LOGQUAKE_FIELDS(start, end, leads_in, is_loaded, log, truncated, truncated_at, appended_at);
};

struct Partition {
  std::string leader{};  // as the controller has it
  std::int32_t epoch = 0;
  std::vector<std::string> isr{};
  std::vector<std::string> elr{};
  std::int64_t high_watermark = 0;
  std::map<std::string, Replica> replicas{};
  std::vector<Span> fates{};         // what producers were told, and what became of it
  std::vector<Span> transactions{};  // markers, and open or aborted records
  std::int64_t lost = 0;             // acknowledged records, as the ledger counts them
  std::int64_t never_stored = 0;     // those of them that no broker has appended
  std::int64_t duplicated = 0;
  bool operator==(const Partition&) const = default;
  LOGQUAKE_FIELDS(leader, epoch, isr, elr, high_watermark, replicas, fates, transactions, lost,
                  never_stored, duplicated);
};

/// How far one group has come in one partition. An unknown offset is -1.
struct Reading {
  std::int64_t first = -1;  // the lowest position that a member has had
  std::int64_t position = -1;
  std::int64_t committed = -1;
  std::vector<Span> marks{};
  std::int64_t repeated = 0;
  std::int64_t skipped = 0;
  bool operator==(const Reading&) const = default;
  LOGQUAKE_FIELDS(first, position, committed, marks, repeated, skipped);
};

struct Member {
  std::string node{};
  std::vector<std::string> partitions{};
  bool operator==(const Member&) const = default;
  LOGQUAKE_FIELDS(node, partitions);
};

struct Group {
  bool is_rebalancing = false;
  std::int32_t generation = 0;
  std::string coordinator{};
  std::map<std::string, Member> members{};
  std::map<std::string, Reading> partitions{};
  bool operator==(const Group&) const = default;
  LOGQUAKE_FIELDS(is_rebalancing, generation, coordinator, members, partitions);
};

struct LogEntry {
  std::int64_t id = 0;     // It grows along the log: a zxid, or KRaft's offset.
  std::int64_t label = 0;  // the zxid's counter, or that offset
  std::int64_t epoch = 0;
  bool is_committed = false;
  bool operator==(const LogEntry&) const = default;
  LOGQUAKE_FIELDS(id, label, epoch, is_committed);
};

/// A member of a quorum, as it sees itself.
struct Voter {
  std::string role = "candidate";  // in lower case
  std::int64_t epoch = 0;
  std::string choice{};         // whom it follows, or has voted for
  std::int32_t supporters = 0;  // the running voters that it reaches and that have chosen it
  std::vector<LogEntry> entries{};
  Instant appended_at{};
  bool operator==(const Voter&) const = default;
  LOGQUAKE_FIELDS(role, epoch, choice, supporters, entries, appended_at);
};

/// Running voters that reach each other, perhaps through a third one.
struct Side {
  std::vector<std::string> nodes{};
  bool has_majority = false;
  bool operator==(const Side&) const = default;
  LOGQUAKE_FIELDS(nodes, has_majority);
};

struct Quorum {
  std::map<std::string, Voter> members{};
  std::vector<Side> sides{};
  bool operator==(const Quorum&) const = default;
  LOGQUAKE_FIELDS(members, sides);
};

/// One line of a card: a row, a record, a send or a call.
struct Item {
  Phrase prefix{};
  Phrase text{};
  Phrase flag{};
  Tone tone = Tone::plain;
  std::string key{};  // Items of one card row that have the same key are selected together.
  Instant at{};
  bool operator==(const Item&) const = default;
  LOGQUAKE_FIELDS(prefix, text, flag, tone, key, at);
};

/// The connector that fills a card.
struct Feeder {
  std::string name{};
  Phrase does{};
  Phrase state{};
  Phrase error{};
  Tone tone = Tone::plain;
  bool operator==(const Feeder&) const = default;
  LOGQUAKE_FIELDS(name, does, state, error, tone);
};

/// A table, a topic, a queue, a client or anything else that is a short list.
struct Card {
  Subject subject = Subject::stores;
  std::string row{};   // Cards with the same row stand side by side, in the order of their keys.
  std::string kind{};  // for the page's styles: "table", "sends"
  Phrase title{};
  std::string name{};
  std::string node{};
  Feeder feeder{};
  Phrase note{};
  Phrase error{};
  std::vector<Item> items{};
  std::int64_t more = 0;  // items that are left out
  bool operator==(const Card&) const = default;
  LOGQUAKE_FIELDS(subject, row, kind, title, name, node, feeder, note, error, items, more);
};

struct Picture {
  std::map<std::string, Node> nodes{};
  std::map<std::string, Wire> wires{};  // by wire_key()
  std::map<std::string, Partition> partitions{};
  std::map<std::string, Group> groups{};
  std::map<std::string, Quorum> quorums{};  // "ZooKeeper" or "KRaft"
  std::map<std::string, Card> cards{};
  /// A source adds the names of the metrics for the time bar, and the film fills in their totals.
  std::map<std::string, std::int64_t> metrics{};
  /// What the run has cost so far; see film.cc.
  std::map<std::string, std::int64_t> measures{};

  /// A change of this text is a turning point, at which "Next event" stops.
  std::string outline{};
  /// The number of records and rows that were read for this picture. It sets the film's pace.
  std::int64_t work = 0;
  /// The time to converge is over, so data that is not on its way will never arrive.
  bool has_settled = false;
};

}  // namespace logquake::scenario::picture
