// What services, their callers and their users' devices state.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"
#include "sim/trace/source_line.h"

namespace logquake::services {

struct InstanceReady {
  static constexpr std::string_view kind = "service.ready";
  static constexpr sim::Level level = sim::Level::info;
  std::string service{};
  std::string instance{};
  LOGQUAKE_FIELDS(service, instance);
  std::string sentence() const { return format("{} is ready", instance); }
  sim::Subject subject() const { return {sim::Subject::Kind::program, instance}; }
  std::string state() const { return "serves"; }
};

/// The record that a listener's work is about. For a request or a job, `partition` is empty.
struct WorkRecord {
  kafka::TopicPartition partition{};
  std::int64_t offset = -1;
};

struct WorkBegan {
  static constexpr std::string_view kind = "service.work-began";
  static constexpr sim::Level level = sim::Level::info;
  std::string service{};
  std::string instance{};
  std::string what{};    // "/orders", "orders-0 at 7", a job
  std::string fields{};  // as JSON
  WorkRecord record{};   // not hashed
  LOGQUAKE_FIELDS(service, instance, what, fields);
  std::string sentence() const {
    return format("{} starts handling {}: {}", instance, what, fields);
  }
};

struct TransactionCommitted {
  static constexpr std::string_view kind = "service.committed";
  static constexpr sim::Level level = sim::Level::debug;
  std::string service{};
  std::string instance{};
  std::string what{};
  LOGQUAKE_FIELDS(service, instance, what);
  std::string sentence() const {
    return format("{} has committed its transaction for {}", instance, what);
  }
};

struct EventSent {
  static constexpr std::string_view kind = "service.event-sent";
  static constexpr sim::Level level = sim::Level::debug;
  std::string service{};
  std::string instance{};
  std::string topic{};
  std::string value{};
  LOGQUAKE_FIELDS(service, instance, topic, value);
  std::string sentence() const { return format("{} has sent {} to {}", instance, value, topic); }
};

struct WorkEnded {
  static constexpr std::string_view kind = "service.work-ended";
  static constexpr sim::Level level = sim::Level::debug;
  std::string service{};
  std::string instance{};
  std::string what{};
  std::string failure{};                // empty where it has succeeded
  WorkRecord record{};                  // not hashed
  bool has_acknowledged_early = false;  // its C++ handler called a client after that; not hashed
  LOGQUAKE_FIELDS(service, instance, what, failure);
  std::string sentence() const {
    return failure.empty() ? format("{} is done with {}", instance, what)
                           : format("{} fails to handle {}: {}", instance, what, failure);
  }
};

/// The container is through with a record.
struct RecordHandled {
  static constexpr std::string_view kind = "service.record-handled";
  static constexpr sim::Level level = sim::Level::debug;
  std::string service{};
  std::string group{};
  kafka::TopicPartition partition{};
  std::int64_t offset = 0;
  std::string outcome{};  // "done", "skipped" or "dead-lettered"
  std::string why{};
  std::string
      producer{};  // for checkers: the client id of its transaction, which has yet to commit
  bool was_ignored = false;  // for the ledger: see Work
  bool has_queried = false;
  std::string repeated_after{};  // for the ledger: the failure after which a lasting step ran again
  LOGQUAKE_FIELDS(service, group, partition, offset, outcome, why);
  std::string sentence() const {
    return format("offset {} of {} is {} for {}{}", offset, partition, outcome, service,
                  why.empty() ? "" : ": " + why);
  }
};

struct ListenerRewound {
  static constexpr std::string_view kind = "service.rewound";
  static constexpr sim::Level level = sim::Level::info;
  std::string service{};
  std::string group{};
  std::vector<kafka::TopicPartition> partitions{};
  LOGQUAKE_FIELDS(service, group, partitions);
  std::string sentence() const {
    return format("{} reads {} again from the beginning", service, kafka::to_string(partitions));
  }
};

/// A listener container has stopped on a fatal error. Its application keeps running (S-LSN-11).
struct ListenerStopped {
  static constexpr std::string_view kind = "service.listener-stopped";
  static constexpr sim::Level level = sim::Level::info;
  std::string service{};
  std::string group{};
  std::string error{};
  LOGQUAKE_FIELDS(service, group, error);
  std::string sentence() const { return format("a listener of {} stops with {}", service, error); }
};

struct CallFailed {
  static constexpr std::string_view kind = "service.call-failed";
  static constexpr sim::Level level = sim::Level::info;
  std::string caller{};
  std::string instance{};
  std::string path{};
  std::string why{};
  LOGQUAKE_FIELDS(caller, instance, path, why);
  std::string sentence() const {
    return format("the call from {} to {}{} fails: {}", caller, instance, path, why);
  }
};

struct InstanceEvicted {
  static constexpr std::string_view kind = "discovery.evicted";
  static constexpr sim::Level level = sim::Level::info;
  std::string service{};
  std::string instance{};
  LOGQUAKE_FIELDS(service, instance);
  std::string sentence() const {
    return format("the registry evicts {}, whose lease has expired", instance);
  }
};

struct Notified {
  static constexpr std::string_view kind = "service.notified";
  static constexpr sim::Level level = sim::Level::info;
  std::string instance{};
  std::string audience{};
  std::string id{};
  bool is_push = false;
  std::int64_t reached = 0;  // of the connections that this instance holds
  LOGQUAKE_FIELDS(instance, audience, id, is_push, reached);
  std::string sentence() const {
    return is_push ? format("{} pushes {} to audience {}", instance, id, audience)
                   : format("{} emits {} for audience {}; connections that get it: {}", instance,
                            id, audience, reached);
  }
};

struct PushDropped {
  static constexpr std::string_view kind = "push.dropped";
  static constexpr sim::Level level = sim::Level::info;
  std::string audience{};
  std::string id{};
  std::string why{};
  LOGQUAKE_FIELDS(audience, id, why);
  std::string sentence() const {
    return format("the push service drops {} for audience {}: {}", id, audience, why);
  }
};

struct DeviceChanged {
  static constexpr std::string_view kind = "device.changed";
  static constexpr sim::Level level = sim::Level::info;
  std::string device{};
  std::string audience{};
  std::string to{};  // "connected to chat-1", "closed", "given up"
  LOGQUAKE_FIELDS(device, audience, to);
  std::string sentence() const { return format("{} is {} (audience {})", device, to, audience); }
  sim::Subject subject() const { return {sim::Subject::Kind::program, device}; }
  std::string state() const { return to; }
};

struct DeviceReceived {
  static constexpr std::string_view kind = "device.received";
  static constexpr sim::Level level = sim::Level::info;
  std::string device{};
  std::string audience{};
  std::string id{};
  std::string from{};
  LOGQUAKE_FIELDS(device, audience, id, from);
  std::string sentence() const { return format("{} shows {} (audience {})", device, id, audience); }
};

/// All that this file declares.
using ServiceFacts = sim::FactList<InstanceReady, WorkBegan, TransactionCommitted, EventSent,
                                   WorkEnded, RecordHandled, ListenerRewound, CallFailed,
                                   InstanceEvicted, Notified, PushDropped, DeviceChanged,
                                   DeviceReceived, ListenerStopped, sim::SourceLineReached>;

}  // namespace logquake::services
