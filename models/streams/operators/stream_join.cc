#include "models/streams/operators/stream_join.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/streams/topology/timed_store.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/packing.h"

namespace logquake::streams {
namespace {

constexpr Timestamp no_oldest = std::numeric_limits<Timestamp>::max();

/// A record that waits in a store, under a key that begins with its time.
struct Waiting {
  bool is_left = false;
  std::string key;
  std::string value;
  Headers headers;
  LOGQUAKE_FIELDS(is_left, key, value, headers);
};

std::string waiting_prefix(Timestamp time, bool is_left, const std::string& key) {
  return format("{}{}{}\1", sortable(time), is_left ? 1 : 0, key);
}

std::vector<std::string> keys_with(const StateStore& store, const std::string& prefix) {
  std::vector<std::string> keys;
  for (auto at = store.all().lower_bound(prefix);
       at != store.all().end() && at->first.starts_with(prefix); ++at)
    keys.push_back(at->first);
  return keys;
}

void let_wait(StateStore& store, const Record& record, bool is_left) {
  const auto prefix = waiting_prefix(record.timestamp, is_left, *record.key);
  store.put(prefix + sortable(std::ssize(keys_with(store, prefix))),
            packed(Waiting{is_left, *record.key, *record.value, record.headers}), record.timestamp);
}

/// One record at one side of a join of streams.
class JoinSide {
 public:
  JoinSide(const StreamJoin& join, bool is_left, const Record& record, ProcessorContext& context)
      : join_(join),
        is_left_(is_left),
        record_(record),
        context_(context),
        back_(is_left ? join.windows.before : join.windows.after),
        ahead_(is_left ? join.windows.after : join.windows.before),
        stream_time_(context.shared(join.left_store + "/time", unknown_time)),
        oldest_(context.shared(join.left_store + "/oldest", no_oldest)) {}

  void apply() {
    const auto time = record_.timestamp;
    stream_time_ = std::max(stream_time_, time);
    const bool emits = join_.type == JoinType::outer || (join_.type == JoinType::left && is_left_);
    if (emits && !record_.key && record_.value) return emit_alone(record_, is_left_);
    if (!record_.key || !record_.value)
      return context_.drop(record_, "S-JOI-2", "its key or its value is null");
    auto* unmatched =
        join_.unmatched_store.empty() ? nullptr : &context_.state_store(join_.unmatched_store);
    if (unmatched != nullptr && time == stream_time_) emit_unmatched(*unmatched);

    const Timestamp slack = context_.mistakes().joins_beyond_bounds ? back_ : 0;
    const auto partners =
        TimedStore(context_.state_store(is_left_ ? join_.right_store : join_.left_store))
            .fetch(*record_.key, time - back_ - slack, time + ahead_ + slack);
    for (const auto& partner : partners) {
      if (unmatched != nullptr) {
        for (const auto& key :
             keys_with(*unmatched, waiting_prefix(partner.time, !is_left_, partner.key)))
          unmatched->put(key, std::nullopt, time);
      }
      emit_pair(partner);
    }
    if (!emits || !partners.empty()) return;
    if (time + ahead_ < stream_time_) return emit_alone(record_, is_left_);
    oldest_ = std::min(oldest_, time);
    if (!context_.mistakes().forgets_unmatched) let_wait(*unmatched, record_, is_left_);
  }

 private:
  void emit_pair(const TimedStore::Entry& partner) {
    const Data other = partner.content.value;
    const auto time = record_.timestamp;
    context_.tell_pair(record_.key, is_left_ ? time : partner.time, is_left_ ? partner.time : time);
    context_.forward(
        {record_.key,
         is_left_ ? join_.joiner(record_.value, other) : join_.joiner(other, record_.value),
         std::max(time, partner.time), record_.headers});
  }

  void emit_alone(const Record& alone, bool is_left) {
    context_.tell_pair(alone.key, is_left ? alone.timestamp : unknown_time,
                       is_left ? unknown_time : alone.timestamp);
    context_.forward(alone.with_value(is_left ? join_.joiner(alone.value, std::nullopt)
                                              : join_.joiner(std::nullopt, alone.value)));
  }

  // By the bounds of the side that looks, whichever side waits: KAFKA-15417, S-JOI-3 (c).
  void emit_unmatched(StateStore& store) {
    const auto grace = join_.windows.grace;
    auto& next_look = context_.shared(join_.left_store + "/look", 0);
    if (oldest_ >= stream_time_ - back_ - grace || context_.current_system_time() < next_look)
      return;
    next_look = context_.current_system_time() + emit_interval;
    oldest_ = no_oldest;
    while (!store.all().empty()) {
      const auto [key, entry] = *store.all().begin();
      oldest_ = entry.timestamp;
      if (entry.timestamp + ahead_ + grace >= stream_time_) break;
      if (const auto waiting = unpacked<Waiting>(entry.value))
        emit_alone({waiting->key, waiting->value, entry.timestamp, record_.headers},
                   waiting->is_left);
      store.put(key, std::nullopt, record_.timestamp);
    }
  }

  const StreamJoin& join_;
  bool is_left_;
  const Record& record_;
  ProcessorContext& context_;
  Timestamp back_;
  Timestamp ahead_;
  Timestamp& stream_time_;  // of both sides
  Timestamp& oldest_;       // of what waits, as far as this life knows
};

void look_up_and_join(const TableJoinOfStream& join, const Record& record,
                      ProcessorContext& context) {
  const auto key = join.key(record.key, record.value);
  const auto found = key ? join.table.get(context, *key, record.timestamp) : std::nullopt;
  if (!found) context.miss_row();
  if (!found && !join.keeps_unmatched) return context.discard();
  context.forward(
      record.with_value(join.joiner(record.value, found ? Data(found->value) : std::nullopt)));
}

}  // namespace

Step keep_for_join(std::string store) {
  return [store = std::move(store)](const Record& record, ProcessorContext& context) {
    context.forward(record);
    if (record.key && record.value)
      TimedStore(context.state_store(store)).add(*record.key, record.timestamp, *record.value);
  };
}

Step join_streams(StreamJoin join, bool is_left) {
  return [join = std::move(join), is_left](const Record& record, ProcessorContext& context) {
    JoinSide(join, is_left, record, context).apply();
  };
}

Step join_with_table(TableJoinOfStream join) {
  return [join = std::move(join), newest = unknown_time](const Record& record,
                                                         ProcessorContext& context) mutable {
    const bool passes_anyway = join.keeps_unmatched && !record.key;
    if (!record.value || !(passes_anyway || join.key(record.key, record.value)))
      return context.drop(record, "S-JOI-4", "its key or its value is null");
    if (join.buffer_store.empty()) return look_up_and_join(join, record, context);
    if (!record.key) return context.fail("key cannot be null");
    if (record.timestamp < newest - join.grace) return look_up_and_join(join, record, context);
    newest = std::max(newest, record.timestamp);
    auto& buffer = context.state_store(join.buffer_store);
    let_wait(buffer, record, true);
    while (!buffer.all().empty() && buffer.all().begin()->second.timestamp <= newest - join.grace) {
      const auto [key, entry] = *buffer.all().begin();
      if (const auto waiting = unpacked<Waiting>(entry.value))
        look_up_and_join(join, {waiting->key, waiting->value, entry.timestamp, waiting->headers},
                         context);
      buffer.put(key, std::nullopt, entry.timestamp);
    }
  };
}

}  // namespace logquake::streams
