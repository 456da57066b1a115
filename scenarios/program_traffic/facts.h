// Trace events for what a user's program sends to and gets from brokers and databases. They are
// recorded on the program's machine.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::scenario::traffic {

/// The error with which random faults fail a program's send or commit. No client library retries it,
/// and it says nothing about the record, so no program may take it as a reason to drop one.
inline constexpr std::string_view injected_error = "UNKNOWN_SERVER_ERROR";

struct Connected {
  static constexpr std::string_view kind = "traffic.connected";
  static constexpr sim::Level level = sim::Level::trace;
  std::string program{};
  std::string server{};
  std::int64_t connection = 0;             // as a database server numbers it; 0 for a broker
  std::weak_ptr<const void> while_open{};  // not hashed
  LOGQUAKE_FIELDS(program, server, connection);
  std::string sentence() const { return format("connects to {}", server); }
};

struct Joining {
  static constexpr std::string_view kind = "traffic.joining";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string group{};
  std::vector<std::string> topics{};
  std::int64_t session_timeout_ms = 0;  // not hashed; 0 with the consumer protocol
  LOGQUAKE_FIELDS(program, group, topics);
  std::string sentence() const { return format("asks to join group {}", group); }
};

struct Assigned {
  static constexpr std::string_view kind = "traffic.assigned";
  static constexpr sim::Level level = sim::Level::info;
  std::string program{};
  std::string group{};
  std::string member{};
  std::int64_t partitions = 0;
  LOGQUAKE_FIELDS(program, group, member, partitions);
  std::string sentence() const {
    return format("is assigned {} of the partitions of group {}", partitions, group);
  }
};

struct OffsetFetched {
  static constexpr std::string_view kind = "traffic.offset-fetched";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string group{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;  // -1: the group has none
  LOGQUAKE_FIELDS(program, group, partition, offset);
  std::string sentence() const {
    return offset < 0
               ? format("learns that group {} has no committed offset for {}", group, partition)
               : format("learns that group {} has committed offset {} of {}", group, offset,
                        partition);
  }
};

/// A connection's first fetch of a partition, or its first after a seek.
struct FetchStarted {
  static constexpr std::string_view kind = "traffic.fetch-started";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  // Not hashed.
  bool reads_committed = false;
  std::weak_ptr<const void> while_open{};  // its connection
  LOGQUAKE_FIELDS(program, partition, offset);
  std::string sentence() const {
    return format("starts to fetch {} at offset {}", partition, offset);
  }
};

/// The client library has the records. The application may get them later, or never.
struct Fetched {
  static constexpr std::string_view kind = "traffic.fetched";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  std::int64_t last_offset = 0;
  LOGQUAKE_FIELDS(program, partition, offset, last_offset);
  std::string sentence() const {
    return offset == last_offset
               ? format("fetches offset {} of {}", offset, partition)
               : format("fetches offsets {} to {} of {}", offset, last_offset, partition);
  }
};

struct CommitSent {
  static constexpr std::string_view kind = "traffic.commit-sent";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string group{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  bool is_transactional = false;
  LOGQUAKE_FIELDS(program, group, partition, offset, is_transactional);
  std::string sentence() const {
    return format("asks to commit offset {} of {} for group {}", offset, partition, group);
  }
};

struct CommitAcknowledged {
  static constexpr std::string_view kind = "traffic.commit-acknowledged";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string group{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  bool is_transactional = false;  // it counts only if the transaction commits
  LOGQUAKE_FIELDS(program, group, partition, offset, is_transactional);
  std::string sentence() const {
    return is_transactional
               ? format("has added offset {} of {} to its transaction", offset, partition)
               : format("has committed offset {} of {} for group {}", offset, partition, group);
  }
};

struct CommitFailed {
  static constexpr std::string_view kind = "traffic.commit-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string program{};
  std::string group{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  std::string error{};
  LOGQUAKE_FIELDS(program, group, partition, offset, error);
  std::string sentence() const {
    return format("cannot commit offset {} of {} for group {}: {}", offset, partition, group,
                  error);
  }
};

struct ShareJoining {
  static constexpr std::string_view kind = "traffic.share-joining";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string group{};
  std::vector<std::string> topics{};
  LOGQUAKE_FIELDS(program, group, topics);
  std::string sentence() const { return format("asks to join share group {}", group); }
};

/// A connection has the first answer to its ShareFetch of a partition, so the group's start is fixed.
struct ShareFetchStarted {
  static constexpr std::string_view kind = "traffic.share-fetch-started";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  kafka::TopicPartition partition{};
  LOGQUAKE_FIELDS(program, partition);
  std::string sentence() const {
    return format("starts to fetch {} for its share group", partition);
  }
};

struct AcknowledgementSent {
  static constexpr std::string_view kind = "traffic.acknowledgement-sent";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  kafka::TopicPartition partition{};
  std::string request{};  // "ShareFetch" or "ShareAcknowledge"
  LOGQUAKE_FIELDS(program, partition, request);
  std::string sentence() const { return format("acknowledges records of {}", partition); }
};

struct ProduceSent {
  static constexpr std::string_view kind = "traffic.produce-sent";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  kafka::TopicPartition partition{};
  std::int64_t records = 0;
  std::int64_t acks = 0;
  std::string transactional_id{};
  kafka::RecordData batch{};  // not hashed
  LOGQUAKE_FIELDS(program, partition, records, acks, transactional_id);
  std::string sentence() const {
    return format("sends {} record{} to {}", records, records == 1 ? "" : "s", partition);
  }
};

struct ProduceAcknowledged {
  static constexpr std::string_view kind = "traffic.produce-acknowledged";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  LOGQUAKE_FIELDS(program, partition, offset);
  std::string sentence() const {
    return format("learns that {} has stored its batch at offset {}", partition, offset);
  }
};

struct ProduceFailed {
  static constexpr std::string_view kind = "traffic.produce-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string program{};
  kafka::TopicPartition partition{};
  std::string error{};
  kafka::RecordData batch{};  // not hashed
  LOGQUAKE_FIELDS(program, partition, error);
  std::string sentence() const { return format("gets {} for its batch to {}", error, partition); }
};

struct TransactionEnded {
  static constexpr std::string_view kind = "traffic.transaction-ended";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string transactional_id{};
  bool commits = false;
  LOGQUAKE_FIELDS(program, transactional_id, commits);
  std::string sentence() const {
    return format("has {} the transaction of {}", commits ? "committed" : "aborted",
                  transactional_id);
  }
};

/// An admin request that changes the cluster, or a DDL statement.
struct AdminRequestSent {
  static constexpr std::string_view kind = "traffic.admin-request-sent";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string server{};
  std::string request{};  // "CreateTopics", "ALTER"
  LOGQUAKE_FIELDS(program, server, request);
  std::string sentence() const { return format("sends {} to {}", request, server); }
};

/// A SELECT from a table was answered.
struct SqlRead {
  static constexpr std::string_view kind = "traffic.sql-read";
  static constexpr sim::Level level = sim::Level::trace;
  std::string program{};
  std::string server{};
  std::int64_t rows = 0;
  std::int64_t connection = 0;  // see Connected; not hashed
  LOGQUAKE_FIELDS(program, server, rows);
  std::string sentence() const {
    return format("reads {} row{} from {}", rows, rows == 1 ? "" : "s", server);
  }
};

/// An INSERT, UPDATE, DELETE or REPLACE was answered. Its text is left out: it may hold secrets.
struct SqlWritten {
  static constexpr std::string_view kind = "traffic.sql-written";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string server{};
  std::string statement{};  // "INSERT"
  std::int64_t rows = 0;
  std::int64_t error = 0;       // 0: none
  std::string sqlstate{};       // PostgreSQL has no numbers: this is then shown as `error`
  std::int64_t connection = 0;  // see Connected; not hashed

  template <class Io>
  void io(Io& io) {
    io("program", program);
    io("server", server);
    io("statement", statement);
    io("rows", rows);
    if (sqlstate.empty())
      io("error", error);
    else
      io("error", sqlstate);
  }
  bool has_failed() const { return error != 0 || !sqlstate.empty(); }
  std::string sentence() const {
    return has_failed() ? format("gets ERROR {} for its {} on {}",
                                 error != 0 ? std::to_string(error) : sqlstate, statement, server)
                        : format("runs {} on {}: {} row{} affected", statement, server, rows,
                                 rows == 1 ? "" : "s");
  }
};

/// The program learns that a transaction that changed rows is committed, also under autocommit.
struct SqlCommitted {
  static constexpr std::string_view kind = "traffic.sql-committed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::string server{};
  std::int64_t connection = 0;  // see Connected; not hashed
  LOGQUAKE_FIELDS(program, server);
  std::string sentence() const { return format("has committed a transaction on {}", server); }
};

/// All that this file declares.
using Facts =
    sim::FactList<Connected, Joining, Assigned, OffsetFetched, FetchStarted, Fetched, CommitSent,
                  CommitAcknowledged, CommitFailed, ShareJoining, ShareFetchStarted,
                  AcknowledgementSent, ProduceSent, ProduceAcknowledged, ProduceFailed,
                  TransactionEnded, AdminRequestSent, SqlRead, SqlWritten, SqlCommitted>;

}  // namespace logquake::scenario::traffic
