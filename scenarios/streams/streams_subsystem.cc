#include "scenarios/streams/streams_subsystem.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/attack.h"
#include "models/client/config_table.h"
#include "models/streams/facts.h"
#include "models/streams/runtime/setting_numbers.h"
#include "models/streams/text_dsl/topology_words.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/kafka/plan/client_settings.h"
#include "scenarios/kafka/plan/pipeline.h"
#include "scenarios/kafka/plan/transaction_needs.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/world/streams_world.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

std::function<streams::Topology()> read_topology(TableReader& table, std::string_view key,
                                                 const NamedTopologies& named) {
  const auto words = table.placed_text(key);
  if (const auto found = named.find(words.text); found != named.end()) {
    const auto checked = found->second().check();
    if (checked) return found->second;
    table.fail(key, checked.error().message);
  } else if (const auto read = streams::topology_in_words(words.text); !read) {
    words.add_problem(table.problems(), read.error().offset,
                      Phrase("{}.{}: {}", table.path(), key, read.error().message));
  } else {
    return [text = words.text] { return *streams::topology_in_words(text); };
  }
  return {};
}

void read_streams_settings(TableReader& table, const KafkaPlan& kafka,
                           streams::StreamsConfig& config) {
  const auto text = settings_text(table, "properties");
  const auto path = table.path() + ".properties";
  const auto id = config.application_id;
  const auto parsed = read_properties(text.text);
  for (const auto& entry : parsed.entries) {
    auto remark = config.set(entry.key, entry.value);
    if (config.application_id != id)
      remark = {format("application.id is set by `name`, \"{}\"", config.application_id = id),
                true};
    if (remark.text.empty()) continue;
    const auto message = format("{}: {}", path, remark.text);
    remark.is_refusal ? text.add_problem(table.problems(), entry.key_place.offset, message)
                      : text.add_notice(table.problems(), entry.key_place.offset, message);
  }
  if (kafka.cluster.brokers == 0)
    return table.fail("name", Phrase("Kafka Streams needs a [cluster]"));
  config.bootstrap_servers =
      addresses_text(bootstrap_servers(kafka.cluster, text, parsed, path, table.problems()));
  const auto profile = java_client(kafka.cluster.release);
  config.consumer = with_defaults(config.consumer, profile.consumer_defaults);
  config.producer = with_defaults(config.producer, profile.producer_defaults);
  config.commits_leader_epochs = profile.streams_commits_leader_epochs;
  auto consumer = config.consumer_settings();
  auto producer = config.producer_settings(id);
  consumer["bootstrap.servers"] = producer["bootstrap.servers"] = config.bootstrap_servers;
  consumer["group.id"] = id;
  if (const auto read = kafka::parse_consumer_config(consumer); !read)
    table.fail("properties", read.error().message);
  else if (read->uses_consumer_protocol)
    table.fail("properties",
               Phrase("Kafka Streams cannot use group.protocol=consumer: it has its own assignor"));
  const auto writing = kafka::parse_producer_config(producer);
  if (!writing) return table.fail("properties", writing.error().message);
  if (!config.is_exactly_once) {
    if (writing->transactional_id)
      table.fail(
          "properties",
          Phrase("transactional.id does not make Kafka Streams use transactions: remove it, and "
                 "set processing.guarantee=exactly_once_v2"));
    return;
  }
  require_transaction_log(table, kafka.cluster);
  if (writing->transaction_timeout < config.commit_interval)
    table.fail("properties",
               Phrase("Transaction timeout {} was set lower than streams commit interval {}: raise "
                      "transaction.timeout.ms, or lower commit.interval.ms",
                      writing->transaction_timeout / 1ms, config.commit_interval / 1ms));
  const auto tell_overridden = [&](const kafka::Config& given, const kafka::Config& used) {
    for (const auto& [name, value] : given) {
      if (used.at(name) != value && name != "bootstrap.servers")
        text.add_notice(
            table.problems(), 0,
            format("{}: {} is ignored under exactly_once_v2, as by Kafka Streams", path, name));
    }
  };
  tell_overridden(config.consumer, consumer);
  tell_overridden(config.producer, producer);
}

/// "orders a:x@10", or "wait 2s".
std::optional<RecordsWorkload::Line> line_in(std::string_view text) {
  const auto blank = text.find(' ');
  if (blank == std::string_view::npos) return std::nullopt;
  const auto rest = trimmed_value(text.substr(blank));
  if (const auto wait = parse_duration(rest); wait && text.starts_with("wait "))
    return RecordsWorkload::Line{.record = {.timestamp = *wait / 1ms}};
  const auto colon = rest.find(':');
  const auto at = rest.rfind('@');
  if (at == std::string_view::npos || colon > at) return std::nullopt;
  const auto time = whole_number_value(rest.substr(at + 1), 0, std::int64_t{1} << 60U);
  if (!time) return std::nullopt;
  const auto data = [](std::string_view part) {
    return part == "null" ? std::nullopt : streams::Data(part);
  };
  return RecordsWorkload::Line{
      std::string(text.substr(0, blank)),
      {data(rest.substr(0, colon)), data(rest.substr(colon + 1, at - colon - 1)), *time}};
}

Link link_of(const StreamsApplication& application, const std::string& table) {
  Link link{Link::Kind::application, Phrase("streams {}", application.id())};
  const auto topology = application.topology();
  const auto full_name = [&](const std::string& topic) {
    return topology.internal_topics().contains(topic) ? application.id() + '-' + topic : topic;
  };
  for (const auto& part : topology.sub_topologies()) {
    for (const auto& topic : part.sources) link.read_topic(full_name(topic));
    for (const auto& topic : part.sinks) link.write_topic(full_name(topic));
  }
  link.settings = {{"processing.guarantee",
                    application.config.is_exactly_once ? "exactly_once_v2" : "at_least_once",
                    {{table, "properties", "processing.guarantee"}},
                    "Kafka Streams"}};

  std::vector own{choice_setting("processing.guarantee", "at_least_once", {"exactly_once_v2"})};
  own.back().value = link.settings.front().value;
  for (const auto& each : streams::setting_numbers(application.config))
    own.emplace_back(number_setting(std::string(each.name), std::to_string(each.usual), each.least,
                                    each.most))
        .value = std::to_string(each.value);
  link.components = {
      {{{table, "properties"}}, std::move(own)},
      {{{table, ""}},
       {choice_setting("on_failure", std::string(name_of(application.config.on_failure)),
                       {"replace-thread"})}},
      {{{table, "properties"}, {table, "properties", "consumer."}},
       with_values(typed_settings(kafka::consumer_settings()),
                   application.config.consumer_settings())}};

  auto producer = application.config.producer_settings(application.id());
  producer["bootstrap.servers"] = application.config.bootstrap_servers;
  add_producer(link, producer, {{table, "properties"}, {table, "properties", "producer."}},
               "Kafka Streams");
  link.consumers.push_back(
      {{{table, "properties"}, {table, "properties", "consumer."}}, application.id()});
  return link;
}

class StreamsPart : public Part {
 public:
  StreamsPart(TableReader& root, const KafkaPlan& kafka, const NamedTopologies& named)
      : kafka_(kafka) {
    for (auto& table : root.tables("streams")) {
      StreamsApplication application;
      auto& config = application.config;
      config.application_id = machine_name(table, "name");
      application.instances = table.integer("instances", 1, 1, 20);
      config.processing = table.duration("processing", config.processing, 1us);
      const std::vector<std::string> responses{"replace-thread", "shutdown-client",
                                               "shutdown-application"};
      const auto response =
          std::ranges::find(responses, table.choice("on_failure", responses, responses[1]));
      if (response != responses.end())
        config.on_failure = static_cast<streams::FailureResponse>(response - responses.begin());
      read_streams_settings(table, kafka, config);
      table.know("upgraded");
      if (table.has("upgraded")) application.upgraded = read_topology(table, "upgraded", named);
      if (!table.has("topology")) {
        table.required_text("topology");
        continue;
      }
      application.topology = read_topology(table, "topology", named);
      if (application.topology) plan_.applications.push_back(std::move(application));
    }
  }

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (type != "records") return false;
    RecordsWorkload load{.rhythm = Rhythm::read(parameters), .table = parameters.path()};
    if (kafka_.cluster.brokers == 0)
      parameters.fail("type", Phrase("this workload needs a [cluster]"));
    const auto profile = read_profile(parameters, kafka_.cluster);
    load.library = profile.library;
    load.producer = read_producer(parameters, kafka_.cluster, {}, "properties", &profile);
    if (load.producer.contains("transactional.id"))
      parameters.fail(
          "properties",
          Phrase("this workload does not use transactions: remove transactional.id, or use "
                 "type = \"produce\""));
    load.topics = parameters.texts("topics");
    load.keys = parameters.integer("keys", load.keys, 1, 1'000'000);
    load.values = parameters.texts("values");
    load.late = parameters.duration("late", load.late);
    const auto lines = parameters.placed_text("lines");
    for (std::size_t from = 0, end = 0; from < lines.text.size(); from = end + 1) {
      end = std::min(lines.text.find('\n', from), lines.text.size());
      const auto text = trimmed_value(std::string_view(lines.text).substr(from, end - from));
      if (text.empty() || text.starts_with('#')) continue;
      if (auto line = line_in(text)) {
        load.lines.push_back(std::move(*line));
      } else {
        lines.add_problem(
            parameters.problems(), from,
            Phrase(
                "{}.lines: expected \"TOPIC KEY:VALUE@MILLISECONDS\" or \"wait 2s\", found \"{}\"",
                parameters.path(), text));
      }
    }
    if (!parameters.has("lines") && load.topics.empty())
      parameters.fail("topics", Phrase("expected `topics` or `lines`"));
    for (const auto* key : {"topics", "keys", "values", "late", "count"}) {
      if (parameters.has("lines") && parameters.has(key))
        parameters.fail(key, Phrase("cannot be combined with `lines`"));
    }
    plan_.loads.push_back(std::move(load));
    return true;
  }

  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    if (name != "outputs-are") return false;
    auto topic = parameters.required_text("topic");
    made = of_results(outputs_are(std::move(topic), parameters.texts("records")));
    return true;
  }

  std::vector<CheckerFactory> checkers() const override {
    if (plan_.applications.empty()) return {};
    const auto watched = watch_applications(plan_);
    std::vector all{
        of_results(tasks_keep_order(watched)),   stores_are_restored(watched),
        of_results(counts_add_up(watched)),      of_results(final_results_are_final(watched)),
        of_results(streams_are_joined(watched)), of_results(tables_are_joined(watched)),
        tasks_resume_from_commits(watched)};
    if (has_exactly_once()) all.push_back(tasks_commit_atomically());
    return all;
  }

  void add_targets(FaultTargets& targets) const override {
    add_bystanders(targets, "feeder", plan_.loads.size());
    targets.actions.insert(targets.actions.end(), {"stop-streams", "upgrade-streams"});
    targets.roles.emplace_back("owner-of:");
    for (const auto& application : plan_.applications) {
      for (const auto& node : application.nodes()) {
        targets.nodes.push_back({node, application.id(), {}});
        targets.admin_operations.push_back({"stop-streams", node});
      }
      for (const auto fact : {streams::TaskStarted::kind, streams::TaskClosed::kind,
                              streams::RecordTaken::kind, streams::RecordEmitted::kind})
        targets.moments.push_back({std::string(fact), application.id()});
      const auto& id = application.id();
      for (const auto* event : {"client.transaction-offset-sent", "client.transaction-ending"}) {
        if (application.config.is_exactly_once) targets.moments.push_back({event, id});
      }
      targets.attacks.push_back(kill_at(
          {{"streams.record-emitted", id, {{"application", id}}}, {"streams.record-taken", id}}));
      targets.attacks.push_back(kill_in_recovery(
          "any " + id,
          {{"streams.task-assigned", id, {{"application", id}}}, {"streams.store-restored", id}}));
    }
  }

  // A session of the last life runs out, and a commit is due.
  Duration further_settle() const override {
    Duration most{};
    for (const auto& application : plan_.applications)
      most = std::max<Duration>(most, 90s + 3 * application.config.commit_interval);
    return most;
  }

  void describe(Pipeline& pipeline) const override {
    for (const auto& load : plan_.loads) {
      Link link{Link::Kind::producer, format("feeder-{}", &load - plan_.loads.data() + 1)};
      std::set topics(load.topics.begin(), load.topics.end());
      for (const auto& line : load.lines) topics.insert(line.topic);
      topics.erase("");
      for (const auto& topic : topics) link.write_topic(topic);
      add_producer(link, load.producer, {{load.table, "properties"}}, load.library);
      pipeline.add(std::move(link));
    }
    for (std::size_t at = 0; at < plan_.applications.size(); ++at)
      pipeline.add(link_of(plan_.applications[at], format("streams.{}", at)));
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return plan_.applications.empty() && plan_.loads.empty() ? nullptr
                                                             : streams_world(plan_, platform);
  }

 private:
  bool has_exactly_once() const {
    return std::ranges::any_of(plan_.applications,
                               [](const auto& each) { return each.config.is_exactly_once; });
  }
  CheckerFactory of_results(const CheckerFactory& checker) const {
    return has_exactly_once() ? on_committed_work(checker) : checker;
  }

  const KafkaPlan& kafka_;
  StreamsPlan plan_;
};

}  // namespace

std::unique_ptr<Part> streams_family(TableReader& root, const KafkaPlan& kafka,
                                     const NamedTopologies& topologies) {
  return std::make_unique<StreamsPart>(root, kafka, topologies);
}

}  // namespace logquake::scenario
