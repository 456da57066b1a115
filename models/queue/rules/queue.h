// One queue, classic or quorum: orders in, effects out. Source: S-QUE-4, S-QUE-5, S-QUE-8 to
// S-QUE-10, S-QUE-20 to S-QUE-25, S-QUE-30, S-QUE-31.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/queue/rules/definitions.h"
#include "models/queue/rules/message.h"
#include "sim/base/describe.h"

namespace logquake::queue {

/// Defects; right as they stand.
struct QueueMistakes {
  bool stores_nothing = false;
  bool delivers_twice = false;
  bool drops_unacknowledged = false;
  bool takes_newest = false;
  bool writes_nothing = false;
  bool forgets_settles = false;
  bool commits_alone = false;
  bool skips_a_binding = false;
};

struct ConsumerOptions {
  std::string tag{};  // within its channel
  bool is_auto_ack = false;
  bool is_exclusive = false;
  std::int64_t priority = 0;
  std::int64_t prefetch = 0;  // zero: no limit
  LOGQUAKE_FIELDS(tag, is_auto_ack, is_exclusive, priority, prefetch);
};

/// A channel's name begins with that of its node, and a slash.
struct Order {
  enum class Kind : std::uint8_t {
    enqueue,
    consume,
    cancel,
    get,
    acknowledge,
    requeue,
    reject,
    purge,
    close,    // all channels whose names begin with `channel`
    suspend,  // likewise; they keep their consumers, who get nothing until they resume
    resume,
    tick,
  };
  Kind kind = Kind::tick;
  std::string channel{};
  std::int64_t number = 0;  // of the publish, or of the checkout
  ConsumerOptions consumer{};
  std::optional<Message> message{};
  LOGQUAKE_FIELDS(kind, channel, number, consumer, message);
};

/// What happens to a message. From `acknowledged` on it has left the queue.
enum class Move : std::uint8_t {
  enqueued,
  delivered,
  requeued,
  refused,
  acknowledged,
  auto_acknowledged,
  purged,
  rejected,
  expired,
  maxlen,
  delivery_limit,  // dead letters
};
std::string_view name_of(Move move);

/// A message in a queue.
struct Entry {
  std::int64_t id = 0;
  Message message{};
  std::optional<std::int64_t> expires_at{};
  bool is_redelivered = false;
  std::int64_t returns = 0;
  LOGQUAKE_FIELDS(id, message, expires_at, is_redelivered, returns);
};

struct Effect {
  enum class Kind : std::uint8_t {
    moved,
    done,       // a call of the channel has succeeded; `number` is how many messages are ready
    denied,     // it has failed, and the channel is closed with `text`
    cancelled,  // the queue is gone; for the consumer `text`
    abandoned,  // nobody wants the queue any more
  };
  Kind kind = Kind::moved;
  std::string queue{};
  std::string channel{};    // that is to hear of it
  std::int64_t number = 0;  // as in the order
  std::string text{};       // of a delivery its consumer; empty for get
  Move move{};
  Entry entry{};
  LOGQUAKE_FIELDS(kind, queue, channel, number, text, move, entry);
};

class Queue {
 public:
  /// `now` is always a wall clock, in milliseconds.
  Queue(QueueSpec spec, std::int64_t now, QueueMistakes mistakes = {})
      : spec_(std::move(spec)), mistakes_(mistakes), last_used_(now) {}

  std::vector<Effect> apply(const Order& order, std::int64_t now);
  /// What a disk had, in its order.
  void recover(Entry entry);
  /// Its consumers are cancelled.
  std::vector<Effect> remove();
  /// Whether a tick would do anything.
  bool is_due(std::int64_t now) const;
  const QueueSpec& spec() const { return spec_; }

 private:
  struct Consumer {
    std::string channel;
    ConsumerOptions options;
    std::int64_t turn = 0;  // when it was served last
    std::int64_t unacknowledged = 0;
    bool is_suspended = false;
  };
  struct Checkout {
    std::string channel;
    std::string consumer;
    Entry entry;
  };
  using Place = std::pair<std::int64_t, std::int64_t>;  // minus the priority, then the position

  void enqueue(const Order& order, std::int64_t now);
  void consume(const Order& order);
  void settle(const Order& order);
  void take_back(const std::string& channels);
  void put_back(Entry entry, bool is_by_consumer);
  void put(Entry entry, std::int64_t position);
  void expire(std::int64_t now);
  void dispatch(std::int64_t now);
  void deliver(const Entry& entry, const std::string& channel, const ConsumerOptions& to);
  Consumer* next_consumer();
  Entry take_head();
  void tell(Move move, const Entry& entry, const std::string& channel = {}, std::int64_t number = 0,
            const std::string& consumer = {});
  void answer(Effect::Kind kind, const std::string& channel, std::string text = {});

  QueueSpec spec_;
  QueueMistakes mistakes_;
  std::map<Place, Entry> ready_;
  std::map<std::int64_t, Checkout> checkouts_;
  std::vector<Consumer> consumers_;  // as they came
  std::int64_t counter_ = 0;         // ids, checkouts and turns
  std::int64_t last_used_;
  std::vector<Effect> effects_;
};

}  // namespace logquake::queue
