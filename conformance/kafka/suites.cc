#include "conformance/kafka/suites.h"

#include <functional>
#include <map>
#include <string>

#include "conformance/kafka/admin_steps.h"
#include "conformance/kafka/consumer_group_steps.h"
#include "conformance/kafka/group_steps.h"
#include "conformance/kafka/log_steps.h"
#include "conformance/kafka/share_steps.h"
#include "conformance/kafka/transaction_steps.h"
#include "models/protocol/internal_topics.h"

namespace logquake::kafka::conformance {

namespace {

class Suite {
 public:
  explicit Suite(Session& session) : session_(session) {}

  void run(const Plan& plan) {
    admin_.begin();
    prepare(plan.suite);
    int turn = 0;
    for (std::uint64_t step = 0; lines() < plan.operations; ++step) {
      if (plan.suite != "mixed") {
        // Each step has its own seed, so that one different response does not change all later steps.
        session_.random() = sim::Random((plan.seed << 32) + step);
        // Seven turns, from three tenths of the run on.
        if (static_cast<int>(lines() * 10 / plan.operations) >= 3 + turn) {
          admin_.fail_in_turn(turn++);
          logs_.forget_old_batches();
          logs_.await_commits();
          if (plan.suite == "share-groups") shares_.await_leaders();
        }
      }
      steps_.upper_bound(session_.random().between(0, total_ - 1))->second();
    }
  }

 private:
  std::size_t lines() const { return session_.transcript().lines().size(); }
  void add(std::int64_t weight, std::function<void()> step) {
    steps_[total_ += weight] = std::move(step);
  }
  void add_leader_change(std::int64_t weight, void (AdminSteps::*step)()) {
    add(weight, [this, step] {
      (admin_.*step)();
      logs_.await_commits();
    });
  }

  void prepare(const std::string& name) {
    if (name == "mixed" || name == "logs") {
      for (int made = 0; made < 3; ++made) admin_.create_topic();
      add_logs();
      if (name == "mixed") add_classic_groups();
      add_admin();
      if (name == "mixed") add_leader_change(4, &AdminSteps::end_or_start_broker);
      return;
    }
    admin_.create_replicated("a", name == "consumer-groups" ? 5 : 2);
    admin_.create_replicated("b", 2);
    if (name == "classic-groups") return add_classic_groups();
    if (name == "consumer-groups") return add_consumer_groups();
    if (name == "share-groups") return add_share_groups();
    if (name != "transactions") throw std::runtime_error("there is no suite " + name);
    admin_.create_replicated(transactions_topic, 3);
    add_transactions();
  }

  void add_logs() {
    add(600, [this] { logs_.produce(); });
    add(300, [this] { logs_.fetch(); });
    add(200, [this] { logs_.list_offsets(); });
    add(80, [this] { logs_.ask_for_epoch(); });
    add(15, [this] { logs_.delete_records(); });
  }

  void add_classic_groups() {
    add(70, [this] { groups_.change_members(); });
    add(500, [this] { groups_.ask(); });
    add(30, [this] { groups_.remove(); });
  }

  void add_admin() {
    add(60, [this] { admin_.describe(); });
    add(10, [this] { admin_.create_topic(); });
    add(4, [this] {
      if (const auto topic = admin_.delete_topic()) groups_.await_forgetting(*topic);
    });
    add(4, [this] { admin_.grow_topic(); });
    add(6, [this] { admin_.change_settings(); });
    add_leader_change(6, &AdminSteps::elect);
    add_leader_change(8, &AdminSteps::move);
  }

  void add_consumer_groups() {
    add(6, [this] { consumers_.heartbeat(); });
    add(2, [this] { consumers_.commit(); });
    add(2, [this] { consumers_.describe(); });
  }

  void add_share_groups() {
    admin_.create_replicated(share_state_topic, 3);
    shares_.begin();
    add(3, [this] { shares_.produce(); });
    add(10, [this] { shares_.fetch(); });
    add(8, [this] { shares_.acknowledge(); });
    add(2, [this] { shares_.heartbeat(); });
    add(1, [this] { shares_.describe(); });
  }

  void add_transactions() {
    add(600, [this] { transactions_.act(); });
    add(3, [this] { transactions_.time_out(); });
    add(15, [this] { transactions_.write_marker(); });
    add(200, [this] { transactions_.fetch(); });
    add(70, [this] { transactions_.fetch_offsets(); });
    add(15, [this] { transactions_.commit_plain_offset(); });
    add(100, [this] { transactions_.describe(); });
  }

  Session& session_;
  AdminSteps admin_{session_};
  LogSteps logs_{session_};
  GroupSteps groups_{session_};
  ConsumerGroupSteps consumers_{session_};
  ShareSteps shares_{session_};
  TransactionSteps transactions_{session_};
  std::map<std::int64_t, std::function<void()>> steps_;  // by the running sum of their weights
  std::int64_t total_ = 0;
};

}  // namespace

void run_suite(Session& session, const Plan& plan) { Suite(session).run(plan); }

}  // namespace logquake::kafka::conformance
