// What one run of a service has shown, as plain values. Learning and judging are pure functions of it.
// Times count from the start of the programs.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "scenarios/effects/plan/effects_plan.h"
#include "scenarios/effects/plan/program_start.h"
#include "scenarios/effects/plan/values.h"
#include "sim/base/fields.h"

namespace logquake::scenario::effects {

struct SentInput {
  int number = 0;  // from 1
  int input = -1;  // in the plan; -1 for the malformed record, and if nothing was sent
  Duration at{};
  bool is_acknowledged = false;
  bool is_judged = true;  // false: a setup request, or an update that was acknowledged in part
  std::int64_t status = 0;
  std::string response{};  // or the error
  std::string topic{};     // the first that its command has written
  LOGQUAKE_FIELDS(number, input, at, is_acknowledged, is_judged, status, response, topic);
};

/// What was done for the input with that number. A few are spare, and get no input without faults.
struct Preparation {
  int number = 0;
  Duration at{};
  std::string answers{};  // responses and output, which may hold the ids of its items
  std::string failure{};  // the input is not sent then
  Fields values{};
  LOGQUAKE_FIELDS(number, at, answers, failure, values);
};

/// A row, record, document, Redis value, executed call or log line.
struct Item {
  struct Version {
    Duration at{};
    Fields fields{};  // none: deleted
    LOGQUAKE_FIELDS(at, fields);
  };
  enum class Nature : std::uint8_t {
    stored,
    repeatable,     // a record, a log line, a PUT or a DELETE: a second, equal one does no harm
    transactional,  // a record of a Kafka transaction
    read            // a GET
  };
  EffectPlace place{};
  std::string key{};
  std::vector<Version> versions{};  // never empty
  Nature nature = Nature::stored;
  /// Each topic is seen twice: as records, and by key. Whether it is compacted decides which is compared.
  bool is_secondary = false;
  std::string transaction{};  // that created it
  bool expires_soon = false;
  int deliveries = 0;         // of a record: the most fetches by one program
  report::Backlog backlog{};  // of a record: the consumer lag that it is part of
  std::string lost_by{};  // the setting or fault by which its server lost it, or its last change
  LOGQUAKE_FIELDS(place, key, versions, nature, is_secondary, transaction, expires_soon, deliveries,
                  backlog, lost_by);

  const Fields& now() const { return versions.back().fields; }
  Duration created() const { return versions.front().at; }
  /// Empty if it did not exist yet.
  Fields before(Duration time) const {
    const auto later = std::ranges::lower_bound(versions, time, {}, &Version::at);
    return later == versions.begin() ? Fields() : std::prev(later)->fields;
  }
};

/// A program's call to one peer. An SQL transaction is one step.
struct Step {
  enum class Kind : std::uint8_t {
    produce,
    fetch,
    commit,
    end_transaction,
    sql,
    read,
    store,
    call,
    reply,
    log,
    sink,    // a sink connector has written, and its offsets are not committed yet
    source,  // likewise a source connector
    stream   // likewise a [[streams]] application
  };
  Kind kind = Kind::call;
  std::string program{};
  std::string node{};
  std::string peer{};  // a node, or "Kafka"
  std::string title{};
  std::string topic{};
  Duration at{};
  Duration last_at{};    // of its last request, such as COMMIT
  Duration done_at{};    // of an SQL transaction: when its commit was answered
  std::string broker{};  // that a Kafka request went to
  /// A connector or a [[streams]] application has taken it, and no program.
  bool is_modelled = false;
  LOGQUAKE_FIELDS(kind, program, node, peer, title, topic, at, last_at, done_at, broker,
                  is_modelled);

  bool is_write() const {
    return kind == Kind::produce || kind == Kind::sql || kind == Kind::store || kind == Kind::call;
  }
};

/// What a program has done with databases, Redis and files.
struct StoreUse {
  bool has_store = false;
  std::int64_t missed_writes = 0;  // SQL statements that changed no row
  std::string missed_table{};      // of the last one, if its text was seen
  LOGQUAKE_FIELDS(has_store, missed_writes, missed_table);
};

/// The numbers of the two inputs of a race, which are equal if they have one marker.
struct RacedInputs {
  int first = 0;
  int second = 0;
  bool is_first_acknowledged = false;
  bool is_second_acknowledged = false;
  LOGQUAKE_FIELDS(first, second, is_first_acknowledged, is_second_acknowledged);
};

/// A stack that a program has printed for `logquake test`, or its next write to a socket.
struct CallSite {
  enum class Kind : std::uint8_t {
    call,       // into any library
    send,       // of a Kafka record
    commit,     // of offsets, or of a Kafka transaction
    store,      // of an entity, which an ORM writes later
    subscribe,  // of a consumer
    goroutine,  // in a dump of all stacks
    bytes       // no stack
  };
  Kind kind = Kind::call;
  std::string node{};
  Duration at{};
  std::vector<std::string> frames{};  // "/app/shop.py:41", the innermost first
  LOGQUAKE_FIELDS(kind, node, at, frames);
};

struct Observation {
  Duration began{};  // the simulation's time from which the other times count
  std::vector<SentInput> sent{};
  Duration first_input = Duration::max();  // after the setup and the preparations
  int refused = 0;                         // the number of a request that failed long after healing
  std::vector<Item> items{};
  std::vector<Step> steps{};
  std::map<std::string, ProgramStart> programs{};
  std::vector<std::string> missing_topics{};
  std::vector<std::string> late_topics{};  // that a broker has created for an input
  std::vector<std::string> tables{};
  std::vector<Sample> own_records{};         // the first that programs wrote to each topic
  std::vector<std::string> unreadable{};     // stores, with the reason
  std::map<std::string, StoreUse> stores{};  // by program
  ValueLists key_columns{};                  // by the name of a table's place
  std::vector<Preparation> prepared{};       // in the order of their numbers
  bool has_fault_in_preparation = false;
  std::string failed_setup{};  // why a setup command has failed
  Fields fetchers{};           // by partition: the node that last began to fetch it
  std::vector<std::string> replicated_topics{};  // that a follower has appended to
  /// A group without a committed offset has begun to fetch them behind their first record.
  std::vector<std::string> skipped_partitions{};
  std::vector<std::string> postgres_servers{};
  std::map<std::string, bool> failed_connectors{};  // whether the task is still FAILED
  RacedInputs raced{};
  std::vector<CallSite> call_sites{};
  LOGQUAKE_FIELDS(began, sent, first_input, refused, items, steps, programs, missing_topics,
                  late_topics, tables, own_records, unreadable, stores, key_columns, prepared,
                  has_fault_in_preparation, failed_setup, fetchers, replicated_topics,
                  skipped_partitions, postgres_servers, failed_connectors, raced, call_sites);

  /// What was there before belongs to no input.
  Duration first_marker() const { return prepared.empty() ? first_input : prepared.front().at; }
};

}  // namespace logquake::scenario::effects
