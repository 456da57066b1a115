// Trace events of transactional producers and read_committed consumers.
#pragma once

#include <string>
#include <string_view>

#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka::client {

struct TransactionsInitializing {
  static constexpr std::string_view kind = "client.transactions-initializing";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::int64_t session = 0;
  std::string transactional_id{};
  LOGQUAKE_FIELDS(client, session, transactional_id);
  std::string sentence() const {
    return format("{} claims the transactional id {}", client, transactional_id);
  }
};

struct TransactionBegan {
  static constexpr std::string_view kind = "client.transaction-began";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::int64_t session = 0;  // as in RecordSent
  ProducerId producer_id{};
  ProducerEpoch producer_epoch{};
  bool is_v2 = false;
  LOGQUAKE_FIELDS(client, session, producer_id, producer_epoch, is_v2);
  std::string sentence() const {
    return format("{} begins a transaction in epoch {}", client, producer_epoch);
  }
};

struct TransactionOffsetSent {
  static constexpr std::string_view kind = "client.transaction-offset-sent";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::int64_t session = 0;
  std::string group{};
  TopicPartition partition{};
  Offset offset{};
  LOGQUAKE_FIELDS(client, session, group, partition, offset);
  std::string sentence() const {
    return format("{} adds offset {} of {} to its transaction", client, offset, partition);
  }
};

/// EndTxn is about to be sent.
struct TransactionEnding {
  static constexpr std::string_view kind = "client.transaction-ending";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::int64_t session = 0;
  bool commits = false;
  LOGQUAKE_FIELDS(client, session, commits);
  std::string sentence() const {
    return format("{} asks to {} its transaction", client, commits ? "commit" : "abort");
  }
};

/// The call has returned without an error.
struct TransactionEnded {
  static constexpr std::string_view kind = "client.transaction-ended";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  std::int64_t session = 0;
  bool commits = false;
  LOGQUAKE_FIELDS(client, session, commits);
  std::string sentence() const {
    return format("{} has {} its transaction", client, commits ? "committed" : "aborted");
  }
};

struct TransactionFailed {
  static constexpr std::string_view kind = "client.transaction-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string client{};
  std::int64_t session = 0;
  ErrorCode error{};
  bool is_fatal = false;
  LOGQUAKE_FIELDS(client, session, error, is_fatal);
  std::string sentence() const {
    return format("the transaction of {} fails with {}: {}", client, name_of(error),
                  is_fatal ? "the producer must be closed" : "it must be aborted");
  }
};

struct TransactionRequestLost {
  static constexpr std::string_view kind = "client.transaction-request-lost";
  static constexpr sim::Level level = sim::Level::info;
  std::string client{};
  std::int64_t session = 0;
  std::string request{};
  LOGQUAKE_FIELDS(client, session, request);
  std::string sentence() const {
    return format("{} gets no response to {}, which may still arrive", client, request);
  }
};

struct ReadsCommitted {
  static constexpr std::string_view kind = "client.reads-committed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client{};
  LOGQUAKE_FIELDS(client);
  std::string sentence() const {
    return format("{} reads with isolation.level=read_committed", client);
  }
};

using TransactionFacts = sim::FactList<TransactionsInitializing, TransactionBegan,
                                       TransactionOffsetSent, TransactionEnding, TransactionEnded,
                                       TransactionFailed, TransactionRequestLost, ReadsCommitted>;

}  // namespace logquake::kafka::client
