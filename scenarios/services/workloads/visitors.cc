#include "scenarios/services/workloads/visitors.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/client/consumer.h"
#include "models/services/event_stream.h"
#include "models/services/facts.h"
#include "models/services/push_service.h"
#include "scenarios/services/facts.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

/// It lives as long as the process.
std::shared_ptr<services::LoadBalancer> balancer_on(sim::Node& node,
                                                    const services::Surroundings& around) {
  auto balancer = std::make_shared<services::LoadBalancer>(node, around.directory);
  if (around.discovery) {
    node.spawn("discovery", [&node, balancer, settings = *around.discovery] {
      join_discovery(node, settings, {}, *balancer);
      for (;;) node.sleep_for(1h);
    });
    node.sleep_for(100ms);
  }
  return balancer;
}

class Device {
 public:
  Device(sim::Node& node, const DeviceWorkload& load, const services::Surroundings& around,
         Progress& progress)
      : node_(node), load_(load), balancer_(balancer_on(node, around)), progress_(progress) {
    // A load balancer gives each device another instance.
    for (auto turn = parse_number<int>(node.name().substr(node.name().rfind('-') + 1)); turn > 1;
         --*turn)
      balancer_->choose(load.service);
  }

  void run(const std::function<bool()>& is_last_round) {
    while (!is_last_round() && !has_given_up_) {
      const auto closes =
          load_.open == Duration::zero() ? Instant::max() : node_.now() + load_.open;
      const auto is_over = [&] {
        return is_last_round() || (node_.now() >= closes && !progress_.is_stopped);
      };
      while (!is_over() && !has_given_up_) {
        if (!listen(is_over)) node_.sleep_for(retry);
      }
      if (is_last_round() || has_given_up_) break;
      change("closed");
      rest(node_, progress_, load_.closed);
    }
    for (auto quiet = Instant::max(); !has_given_up_; node_.sleep_for(retry)) {
      last_event_ = quiet;
      if (listen(
              [this] { return last_event_ != Instant::max() && node_.now() - last_event_ > 2s; }))
        return;
    }
  }

 private:
  static constexpr Duration retry = 3s;  // as browsers have it

  void change(std::string to) {
    node_.record(services::DeviceChanged{node_.name(), load_.audience, std::move(to)});
  }

  /// Whether it was connected until `is_over`.
  bool listen(const std::function<bool()>& is_over) {
    const bool is_pushed = load_.service.empty();
    const auto host =
        is_pushed ? std::string(services::push_node) : balancer_->choose(load_.service);
    auto connection = node_.connect({host, services::http_port}, 5s);
    services::HttpRequest request{std::string(services::events_path),
                                  {{"audience", load_.audience}}};
    if (!last_id_.empty()) request.fields["last"] = last_id_;
    const auto answer =
        connection && connection->send(request) ? connection->receive(30s) : ErrorCode::closed;
    const auto* response = answer ? answer->as<services::HttpResponse>() : nullptr;
    if (response == nullptr || response->status != services::HttpResponse().status) {
      // Any answer but 200 ends an EventSource for good (S-PAT-40).
      has_given_up_ =
          !is_pushed && !load_.reopens && (response != nullptr || load_.is_behind_proxy);
      if (has_given_up_) change("given up");
      return false;
    }
    change("connected to " + host);
    last_event_ = node_.now();
    for (auto heard = node_.now(); !is_over();) {
      const auto message = connection->receive(500ms);
      if (message.is(ErrorCode::timed_out) && node_.now() - heard < 2 * services::keep_alive_every)
        continue;
      const auto* event = message ? message->as<services::ServerEvent>() : nullptr;
      if (event == nullptr) return false;
      heard = node_.now();
      if (!event->id.empty()) show(event->id, host);
      if (is_pushed) (void)connection->send(*event);
    }
    return true;
  }

  void show(const std::string& id, const std::string& host) {
    last_event_ = node_.now();
    if (!shown_.insert(id).second) return;  // S-PAT-43
    last_id_ = id;
    ++progress_.done_so_far;
    node_.record(services::DeviceReceived{node_.name(), load_.audience, id, host});
  }

  sim::Node& node_;
  const DeviceWorkload& load_;
  std::shared_ptr<services::LoadBalancer> balancer_;
  Progress& progress_;
  std::set<std::string> shown_;
  std::string last_id_;
  Instant last_event_;
  bool has_given_up_ = false;
};

Result<std::vector<std::string>> rows_of_query(sim::Node& node, const AuditSource& source) {
  auto client = database::DatabaseClient::connect(node, source.database);
  const auto result = client ? client->execute(source.query) : client.error();
  if (!result)
    return Error{
        result.error().is_connection_loss() ? ErrorCode::timed_out : ErrorCode::invalid_argument,
        to_string(result.error())};
  std::vector<std::string> rows;
  for (const auto& row : result->rows) {
    std::vector<std::string> values;
    for (const auto& value : row) values.push_back(to_string(value));
    rows.push_back(joined(values, " "));
  }
  return rows;
}

Result<std::vector<std::string>> rows_of_topic(sim::Node& node, const AppsPlan& plan,
                                               const AuditSource& source, bool reads_committed) {
  auto consumer = kafka::Consumer::create(
      node, {{"bootstrap.servers", plan.bootstrap_servers},
             {"client.id", node.name()},
             {"auto.offset.reset", "earliest"},
             {"isolation.level", reads_committed ? "read_committed" : "read_uncommitted"}});
  const auto count = consumer->partitions_for(source.topic);
  if (!count) return Error{ErrorCode::timed_out, to_string(count.error())};
  std::vector<kafka::TopicPartition> partitions;
  for (std::int32_t partition = 0; partition < *count; ++partition)
    partitions.push_back({source.topic, partition});
  (void)consumer->assign(partitions);
  std::vector<std::string> rows;
  while (!std::ranges::all_of(partitions,
                              [&](const auto& each) { return consumer->current_lag(each) == 0; })) {
    const auto records = consumer->poll(200ms);
    if (!records) return Error{ErrorCode::timed_out, to_string(records.error())};
    for (const auto& each : *records) {
      const auto& record = each.record;
      rows.push_back(
          format("{}\t{}", text_of(record.key.value_or(Bytes())),
                 services::fields_in(text_of(record.value.value_or(Bytes())))[source.field]));
    }
  }
  return rows;
}

}  // namespace

void make_requests(sim::Node& node, const RequestsWorkload& load,
                   const services::Surroundings& around, Progress& progress) {
  const auto balancer = balancer_on(node, around);
  rest(node, progress, load.rhythm.after);
  for (std::int64_t round = 1; load.rhythm.goes_on(round, progress); ++round) {
    auto request = load.request;
    for (auto& [name, text] : request.fields) text = for_round(text, round);
    const auto began = node.now();
    const auto sent = node.simulation().now();  // the node's clock may drift
    node.set_cause({});
    const auto answer = balancer->call(load.service, request, load.options);
    if (answer) {
      ++progress.done_so_far;
      progress.writes.succeeded(sent, node.simulation().now());
    } else {
      progress.trouble = answer.error().message;
      progress.writes.failed(sent, node.simulation().now());
    }
    const auto* outcome = answer                                  ? "ok"
                          : answer.is(ErrorCode::unknown_outcome) ? "unknown"
                                                                  : "failed";
    node.record(RequestAnswered{
        node.name(),
        format("{}{} {}", load.service, request.path, services::json_of(request.fields)), outcome,
        answer ? "" : answer.error().message, node.now() - began});
    rest(node, progress, load.rhythm.every);
  }
}

void hold_device(sim::Node& node, const DeviceWorkload& load, const services::Surroundings& around,
                 const std::function<bool()>& is_last_round, Progress& progress) {
  Device(node, load, around, progress).run(is_last_round);
}

void audit(sim::Node& node, const AppsPlan& plan, bool reads_committed, Progress& progress) {
  for (const auto& source : plan.audits) {
    for (;; node.sleep_for(1s)) {
      auto rows = source.topic.empty() ? rows_of_query(node, source)
                                       : rows_of_topic(node, plan, source, reads_committed);
      progress.trouble = rows ? "" : rows.error().message;
      if (rows.is(ErrorCode::timed_out)) continue;
      node.record(Audited{source.name(), rows ? std::move(*rows) : std::vector<std::string>(),
                          progress.trouble},
                  {});
      break;
    }
  }
}

}  // namespace logquake::scenario
