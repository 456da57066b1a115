#include "models/streams/operators/table_join.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/packing.h"

namespace logquake::streams {
namespace {

enum class Wish : std::uint8_t { leave, leave_and_answer, always_answer, answer_if_there };

struct Subscription {
  Wish wish{};
  std::string left_key;
  std::optional<std::uint64_t> left_hash;  // by which a stale answer is known
  LOGQUAKE_FIELDS(wish, left_key, left_hash);
};

struct Answer {
  std::optional<std::uint64_t> left_hash;
  Data right_value;
  LOGQUAKE_FIELDS(left_hash, right_value);
};

Data value_of(const std::optional<Stamped>& found) {
  return found ? Data(found->value) : std::nullopt;
}

std::optional<std::uint64_t> hash_of(const Data& value) {
  return value ? std::optional(hash64(*value)) : std::nullopt;
}

std::string subscribers_of(const std::string& foreign_key) {
  return format("{}:{}/", foreign_key.size(), foreign_key);
}

Data joined_value(const TableJoin& join, const Data& left, const Data& right) {
  const bool exists = join.type == JoinType::inner  ? left && right
                      : join.type == JoinType::left ? left.has_value()
                                                    : left || right;
  return exists ? join.joiner(left, right) : std::nullopt;
}

bool is_outdated(const Record& record, ProcessorContext& context) {
  if (!record.is_latest) context.drop(record, "S-JOI-8", "the table has a newer version");
  return !record.is_latest;
}

}  // namespace

Step join_tables(TableJoin join, bool is_left) {
  return [join = std::move(join), is_left](const Record& record, ProcessorContext& context) {
    if (!record.key || is_outdated(record, context)) return;
    if (!is_left && context.mistakes().ignores_right_updates) return;
    const auto found = (is_left ? join.right : join.left).get(context, *record.key, std::nullopt);
    const bool stands_alone =
        join.type == JoinType::outer || (join.type == JoinType::left && is_left);
    if (!found && !(stands_alone && (record.value || record.old_value))) return;
    const auto with = [&](const Data& own) {
      return is_left ? joined_value(join, own, value_of(found))
                     : joined_value(join, value_of(found), own);
    };
    context.forward({record.key, with(record.value),
                     std::max(record.timestamp, found ? found->timestamp : 0), record.headers,
                     join.needs->sends_old ? with(record.old_value) : std::nullopt});
  };
}

Lookup joined_lookup(const TableJoin& join) {
  Lookup lookup{join.left.stores};
  lookup.stores.insert(lookup.stores.end(), join.right.stores.begin(), join.right.stores.end());
  lookup.get = [join](ProcessorContext& context, const std::string& key,
                      std::optional<Timestamp>) -> std::optional<Stamped> {
    const auto left = join.left.get(context, key, std::nullopt);
    const auto right = join.right.get(context, key, std::nullopt);
    const auto value = joined_value(join, value_of(left), value_of(right));
    if (!value) return std::nullopt;
    return Stamped{*value, std::max(left ? left->timestamp : unknown_time,
                                    right ? right->timestamp : unknown_time)};
  };
  return lookup;
}

Step send_subscription(TableJoin join) {
  return [join = std::move(join)](const Record& record, ProcessorContext& context) {
    if (!record.key || is_outdated(record, context) || !(record.value || record.old_value)) return;
    const auto send = [&](const Data& to, Wish wish) {
      context.forward({to, packed(Subscription{wish, *record.key, hash_of(record.value)}),
                       record.timestamp, record.headers});
    };
    const Data was = record.old_value ? join.foreign_key(*record.old_value) : std::nullopt;
    const Data is = record.value ? join.foreign_key(*record.value) : std::nullopt;
    if (join.type == JoinType::left) {
      if (was && was != is) send(was, Wish::leave_and_answer);
      return send(is, Wish::always_answer);
    }
    if ((record.old_value && !was) || (record.value && !is))
      return context.drop(record, "S-JOI-10", "its foreign key is null, or was");
    if (!was) return send(is, Wish::answer_if_there);
    if (!is) return send(was, Wish::leave_and_answer);
    if (was != is) send(was, Wish::leave);
    send(is, Wish::always_answer);
  };
}

Step keep_subscription(TableJoin join) {
  return [store = join.subscription_store](const Record& record, ProcessorContext& context) {
    const auto subscription = unpacked<Subscription>(record.value.value_or(""));
    if (!subscription) return context.fail("a record is no subscription");
    const bool leaves =
        subscription->wish == Wish::leave || subscription->wish == Wish::leave_and_answer;
    if (record.key) {
      context.state_store(store).put(subscribers_of(*record.key) + subscription->left_key,
                                     leaves ? std::nullopt : record.value, record.timestamp);
    }
    context.forward(record);
  };
}

Step answer_subscription(TableJoin join) {
  return [right = join.right](const Record& record, ProcessorContext& context) {
    const auto subscription = *unpacked<Subscription>(*record.value);
    const auto found = record.key ? right.get(context, *record.key, std::nullopt) : std::nullopt;
    const auto wish = subscription.wish;
    if (wish == Wish::leave || (wish == Wish::answer_if_there && !found)) return;
    const Answer answer{subscription.left_hash,
                        wish == Wish::leave_and_answer ? std::nullopt : value_of(found)};
    context.forward({subscription.left_key, packed(answer),
                     std::max(record.timestamp, found ? found->timestamp : 0), record.headers});
  };
}

Step answer_subscribers(TableJoin join) {
  return [store = join.subscription_store](const Record& record, ProcessorContext& context) {
    if (!record.key || is_outdated(record, context) || context.mistakes().ignores_right_updates)
      return;
    const auto prefix = subscribers_of(*record.key);
    const auto& all = context.state_store(store).all();
    for (auto at = all.lower_bound(prefix); at != all.end() && at->first.starts_with(prefix);
         ++at) {
      if (const auto subscription = unpacked<Subscription>(at->second.value)) {
        context.forward({subscription->left_key,
                         packed(Answer{subscription->left_hash, record.value}), record.timestamp,
                         record.headers});
      }
    }
  };
}

Step resolve_answer(TableJoin join) {
  return [join = std::move(join)](const Record& record, ProcessorContext& context) {
    const auto answer = unpacked<Answer>(record.value.value_or(""));
    if (!answer || !record.key) return context.fail("a record is no answer to a subscription");
    const auto left = value_of(join.left.get(context, *record.key, std::nullopt));
    if (hash_of(left) == answer->left_hash)
      context.forward(record.with_value(joined_value(join, left, answer->right_value)));
  };
}

}  // namespace logquake::streams
