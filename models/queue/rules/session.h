// A client's channel as its node keeps it: tags, confirms, transactions. Source: S-QUE-2, S-QUE-7,
// S-QUE-12, S-QUE-21, S-QUE-24, S-QUE-26, S-QUE-28, S-QUE-32.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/queue/rules/frame.h"
#include "models/queue/rules/shared_state.h"
#include "sim/base/time.h"

namespace logquake::queue {

class Session {
 public:
  /// To be performed in the order of the fields.
  struct Effects {
    std::vector<std::pair<std::string, Message>> missed{};  // by queues that are out of reach
    std::vector<Frame> frames{};
    std::vector<Command> commands{};
  };
  /// Whether the node of a classic queue can be reached.
  using Reach = std::function<bool(const DeclaredQueue&)>;

  /// The definitions must outlive it.
  Session(std::string channel, const Definitions& definitions, Reach reach, bool skips_a_binding)
      : channel_(std::move(channel)),
        definitions_(definitions),
        reach_(std::move(reach)),
        skips_a_binding_(skips_a_binding) {}

  void on_frame(const Frame& frame);
  void on_effect(const Effect& effect, Instant now);
  /// The queue's node cannot be reached any more, or it is deleted.
  void on_queue_down(const std::string& queue);
  void check_timeout(Instant now, Duration consumer_timeout);
  /// Gives back all that it has.
  void close(std::string why);

  bool is_closed() const { return is_closed_; }
  Effects take_effects() { return std::exchange(effects_, {}); }

 private:
  struct Unacknowledged {
    std::string queue;
    std::int64_t checkout = 0;
    Instant since{};
  };
  struct Unconfirmed {
    std::set<std::string> queues;
    bool is_refused = false;
  };

  void perform(const Frame& frame);
  void publish(const Frame& frame);
  void settle(const Frame& frame);
  void define(const Frame& frame);
  void call_queue(const Frame& frame);
  bool may_use(const std::string& queue);
  void confirm(std::int64_t publish, const std::string& queue, bool is_refused);
  void order(const std::string& queue, Order order);
  void reply(Frame frame) { effects_.frames.push_back(std::move(frame)); }

  std::string channel_;
  const Definitions& definitions_;
  Reach reach_;
  bool skips_a_binding_;  // a mistake
  bool is_closed_ = false;
  bool confirms_ = false;
  std::optional<std::vector<Frame>> transaction_;
  std::int64_t publishes_ = 0;
  std::int64_t deliveries_ = 0;
  std::map<std::int64_t, Unconfirmed> unconfirmed_;
  std::map<std::int64_t, Unacknowledged> unacknowledged_;
  std::map<std::string, std::string> consumers_;  // their queues
  std::set<std::string> read_;                    // queues
  std::set<std::string> exclusive_;               // likewise
  std::string called_;                            // the queue that owes an answer
  Effects effects_;
};

}  // namespace logquake::queue
