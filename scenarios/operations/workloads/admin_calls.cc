// Calls every method of the admin client. It changes only a topic and a group of its own, in any
// order, so that changes meet a deletion or a reassignment in progress.
#include <vector>

#include "models/client/admin.h"
#include "models/protocol/admin.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/metadata.h"
#include "scenarios/operations/workloads/caller.h"

namespace logquake::scenario::operations {
namespace {

class AdminCalls {
 public:
  explicit AdminCalls(Caller& caller)
      : caller_(caller),
        own_(caller.node.name() + "-scratch"),
        admin_(kafka::Admin::create(caller.node, caller.config()).value()) {}

  void run() {
    using Calls = AdminCalls;
    create();
    while (caller_.next()) {
      (this->*caller_.one_of({&Calls::create, &Calls::resize_or_delete, &Calls::reassign,
                              &Calls::reassign, &Calls::elect, &Calls::configure, &Calls::describe,
                              &Calls::change_group, &Calls::change_group, &Calls::misuse}))();
    }
  }

 private:
  using Brokers = std::vector<kafka::BrokerId>;

  Brokers some_brokers() {
    Brokers all;
    for (int id = 1; id <= caller_.platform.cluster.brokers; ++id) all.emplace_back(id);
    caller_.random.shuffle(all);
    if (all.size() > 2) all.pop_back();
    return all;
  }
  kafka::TopicPartition some_partition() { return {own_, caller_.one_of({0, 0, 1})}; }

  void create() {
    caller_.ended("Admin::create_topic", caller_.one_in(2)
                                             ? admin_.create_topic({own_, 1})
                                             : admin_.create_topic({own_}, {some_brokers()}));
  }

  void resize_or_delete() {
    if (caller_.one_in(3)) {
      caller_.ended("Admin::delete_records",
                    admin_.delete_records(some_partition(), kafka::no_offset));
    } else if (caller_.one_in(2)) {
      std::vector<Brokers> placed;
      if (caller_.one_in(2)) placed.push_back(some_brokers());
      caller_.ended("Admin::create_partitions", admin_.create_partitions(own_, 2, placed));
    } else {
      caller_.ended("Admin::delete_topic", admin_.delete_topic(own_));
    }
  }

  void reassign() {
    const auto partition = some_partition();
    caller_.ended("Admin::reassign", admin_.reassign(partition, some_brokers()));
    if (caller_.one_in(3))
      caller_.ended("Admin::reassign", admin_.reassign(partition, std::nullopt));
    caller_.ended("Admin::list_reassignments", admin_.list_reassignments());
  }

  void elect() {
    caller_.ended("Admin::elect_leader",
                  admin_.elect_leader(kafka::ElectionType::preferred, some_partition()));
  }

  void configure() {
    const auto value = caller_.one_in(3) ? std::nullopt : std::optional<std::string>("20000");
    if (caller_.one_in(2)) {
      caller_.ended("Admin::alter_topic_configs",
                    admin_.alter_topic_configs(own_, {{"segment.ms", value}}));
      caller_.ended("Admin::describe_topic_configs", admin_.describe_topic_configs(own_));
      return;
    }
    const auto broker = caller_.one_in(2) ? std::nullopt : std::optional(some_brokers().front());
    caller_.ended("Admin::alter_broker_configs",
                  admin_.alter_broker_configs(broker, {{"log.cleaner.backoff.ms", value}}));
    caller_.ended("Admin::describe_configs",
                  admin_.describe_configs(kafka::ConfigResourceType::broker, ""));
  }

  void describe() {
    const auto& topic = caller_.plan.topic;
    if (caller_.one_in(3)) {
      caller_.ended("Admin::brokers", admin_.brokers());
      caller_.ended("Admin::cluster_id", admin_.cluster_id());
      caller_.ended("Admin::list_topics", admin_.list_topics());
    } else if (caller_.one_in(2)) {
      caller_.ended("Admin::describe_topic", admin_.describe_topic(own_));
      caller_.ended("Admin::metadata_of", admin_.metadata_of(std::vector{own_, topic}));
      caller_.ended("Admin::offset_at", admin_.offset_at({topic, 0}, caller_.one_of({-2, -1, 0})));
    } else {
      caller_.ended("Admin::list_groups", admin_.list_groups());
      caller_.ended("Admin::coordinator_of", admin_.coordinator_of(callers_group(topic)));
      caller_.ended("Admin::describe_group", admin_.describe_group(callers_group(topic)));
    }
  }

  void change_group() {
    const auto partition = some_partition();
    if (caller_.one_in(2)) {
      caller_.ended("Admin::alter_group_offsets",
                    admin_.alter_group_offsets(own_, {{partition, kafka::Offset(0)}}));
    } else if (caller_.one_in(2)) {
      caller_.ended("Admin::delete_group_offset", admin_.delete_group_offset(own_, partition));
    } else {
      caller_.ended("Admin::delete_group", admin_.delete_group(own_));
    }
    caller_.ended("Admin::group_offsets", admin_.group_offsets(own_));
  }

  void misuse() {
    const auto reject = [this](std::string_view clause, std::string_view what, const auto& call) {
      if (caller_.one_in(4)) caller_.expect(!call(), clause, format("{} is rejected", what));
    };
    const auto absent = own_ + "-absent";
    const kafka::BrokerId one(1);
    const kafka::BrokerId unknown(999);
    reject("K-API-19", "an illegal topic name", [&] { return admin_.create_topic({"a b"}); });
    reject("K-API-19", "a topic without partitions", [&] {
      return admin_.create_topic({absent, 0});
    });
    reject("K-API-19", "a topic with more replicas than brokers", [&] {
      return admin_.create_topic({absent, 1, 99});
    });
    reject("K-API-19", "a topic with two replicas on one broker", [&] {
      return admin_.create_topic({absent}, {{one, one}});
    });
    reject("K-API-20", "deleting an unknown topic", [&] { return admin_.delete_topic(absent); });
    reject("K-API-37", "growing an unknown topic",
           [&] { return admin_.create_partitions(absent, 2); });
    reject("K-API-37", "shrinking a topic", [&] { return admin_.create_partitions(own_, 1); });
    reject("K-OPS-40", "an invalid setting", [&] {
      return admin_.alter_topic_configs(own_, {{"segment.ms", "soon"}});
    });
    reject("K-OPS-40", "a setting of an unknown topic", [&] {
      return admin_.alter_topic_configs(absent, {{"segment.ms", "20000"}});
    });
    reject("K-REP-43", "an invalid reassignment", [&] {
      return admin_.reassign({own_, 0}, caller_.one_of<Brokers>({{}, {one, one}, {one, unknown}}));
    });
    reject("K-REP-43", "reassigning an unknown partition", [&] {
      return admin_.reassign({own_, 99}, Brokers{one});
    });
    reject("K-REP-42", "an election for an unknown partition", [&] {
      return admin_.elect_leader(kafka::ElectionType::unclean, {own_, 99});
    });
    reject("K-LOG-34", "deleting records beyond the high watermark", [&] {
      return admin_.delete_records({own_, 0}, kafka::Offset(1'000'000'000));
    });
    reject("K-API-47", "deleting an unknown group or its offsets", [&] {
      return admin_.delete_group(absent).ok() || admin_.delete_group_offset(absent, {own_, 0}).ok();
    });
  }

  Caller& caller_;
  std::string own_;  // the name of its topic and of its group
  kafka::Admin admin_;
};

}  // namespace

void call_admin(Caller& caller) { AdminCalls(caller).run(); }

}  // namespace logquake::scenario::operations
