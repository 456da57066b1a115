#include "scenarios/real_kafka/harm_origins.h"

#include <algorithm>
#include <array>
#include <utility>

#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"
#include "harness/scenario/workload_topics.h"
#include "reports/judge/judge.h"
#include "reports/stored_names.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/share_excuses.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {
namespace {

/// Causes that a client decides, so that any broker would show the same.
bool is_decided_by_client(std::string_view entry) {
  constexpr std::array own{causes::at_least_once_commits.name,
                           causes::early_commit.name,
                           causes::auto_commit.name,
                           causes::begins_at_earliest.name,
                           excuses::begins_at_latest.name,
                           excuses::begins_by_duration.name,
                           causes::acks_0.name,
                           causes::client_error.name,
                           causes::late_retry.name,
                           causes::new_producer_epoch.name,
                           excuses::retry_without_idempotence.name,
                           excuses::overtaking_retry.name,
                           excuses::renumbered_batch.name,
                           excuses::reused_sequence.name,
                           excuses::no_offset_reset.name,
                           causes::moved_offsets.name,
                           causes::rewind.name,
                           causes::share_ignored_failure.name,
                           causes::share_lock_expired.name,
                           causes::share_redelivery.name,
                           causes::share_rejected.name,
                           excuses::slow_share_poll.name,
                           causes::split_key.name,
                           causes::added_partitions.name,
                           causes::large_request.name,
                           excuses::slow_poll.name,
                           excuses::short_poll_interval.name,
                           excuses::client_is_gone.name,
                           excuses::stale_metadata.name,
                           excuses::long_timeout.name};
  return contains(own, entry);
}

/// Whose Kafka client moves the harmed data.
const char* client_of(const Symptom& harm) {
  if (harm.stage == report::PipelineStage::capture || harm.stage == report::PipelineStage::copy ||
      harm.stage == report::PipelineStage::sink || report::connector_of_link(harm.where))
    return "Connect";
  return harm.stage == report::PipelineStage::leads_to ||
                 harm.stage == report::PipelineStage::outside
             ? "application"
             : "clients";
}

// A `leads-to` does not say whose code it checks.
bool has_only_real_applications(const Value& document) {
  const auto* workloads = document.find("workload");
  const auto real = real_client_tables(document);
  const auto copies = [&real](const Value& workload) {
    return workload.find("topics") != nullptr && workload.find("to") != nullptr &&
           !contains(real, &workload);
  };
  return document.find("program") != nullptr && document.find("service") == nullptr &&
         document.find("streams") == nullptr &&
         (workloads == nullptr || std::ranges::none_of(workloads->elements(), copies));
}

// A harm does not say which of the readers or writers it is about.
bool has_only_real_clients(const Value& document, const Symptom& harm) {
  const bool is_of_reader = harm.stage == report::PipelineStage::consume;
  const bool is_of_writer = harm.stage == report::PipelineStage::produce;
  if (document.find("service") != nullptr || document.find("streams") != nullptr ||
      (!is_of_reader && document.find("connect") != nullptr &&
       !runs_real_code(document, "connect")))
    return false;
  const auto real = real_client_tables(document);
  const auto is_real_or_other = [&](const Value& workload) {
    const auto* type = workload.find("type");
    const bool reads = type != nullptr && (type->text() == "consume" || type->text() == "share");
    const bool writes =
        (type != nullptr && type->text() == "produce") || workload.find("to") != nullptr;
    return contains(real, &workload) || !((reads && !is_of_writer) || (writes && !is_of_reader));
  };
  const auto* workloads = document.find("workload");
  return workloads == nullptr || (is_real_or_other(*workloads) &&
                                  std::ranges::all_of(workloads->elements(), is_real_or_other));
}

bool is_real_component(const Value& document, std::string_view component, const Symptom& harm) {
  if (component == "clients") return has_only_real_clients(document, harm);
  if (component == "Connect") return runs_real_code(document, "connect");
  if (component == "database") return has_real_databases(document);
  if (component == "application") return has_only_real_applications(document);
  return component == "brokers" || component == "program";
}

}  // namespace

std::string component_of(const Symptom& harm) {
  constexpr auto systems =
      std::to_array<std::pair<std::string_view, const char*>>({{"database.", "database"},
                                                               {"replica.", "database"},
                                                               {"postgres.", "database"},
                                                               {"connect.", "Connect"},
                                                               {"jdbc.", "Connect"},
                                                               {"cdc.", "Connect"},
                                                               {"streams.", "Kafka Streams"},
                                                               {"queue.", "RabbitMQ"},
                                                               {"zookeeper.", "ZooKeeper"},
                                                               {"service.", "application"},
                                                               {"job.", "application"},
                                                               {"http.", "application"},
                                                               {"program", "program"}});
  if (harm.stage == report::PipelineStage::commit ||
      harm.stage == report::PipelineStage::replicate || harm.where == report::failed_statement)
    return "database";
  for (const auto& [prefix, component] : systems) {
    if (harm.entry.starts_with(prefix)) return component;
  }
  if (is_decided_by_client(harm.entry) || harm.entry == report::dead_link_checker)
    return client_of(harm);
  if (harm.entry.starts_with("kafka.") || harm.entry.starts_with("share.") ||
      harm.stage == report::PipelineStage::produce)
    return "brokers";
  return harm.stage == report::PipelineStage::leads_to ? "application" : "unknown";
}

std::string why_unobservable(const Value& document, const Symptom& harm) {
  using enum report::PipelineStage;
  constexpr std::array followed{produce, consume, commit, capture, copy, leads_to, availability};
  const auto component = component_of(harm);
  if (component != "unknown" && !is_real_component(document, component, harm))
    return format("its cause is in a part that stays a model: {}", component);
  if (harm.stage == availability && harm.where.starts_with(report::topic_scope("")) &&
      !has_topic_of_workload(document, harm.scopes))
    return "the sends of real workers and programs do not show from outside";
  if (harm.stage == report::PipelineStage::checkers)
    return component == "program" || harm.entry == report::dead_link_checker
               ? ""
               : "only a checker of the models' inner state sees it";
  if (!contains(followed, harm.stage))
    return format("flows of the kind \"{}\" are not followed on real servers", name_of(harm.stage));
  return component == "unknown" ? "its cause is not known, and may be in a part that stays a model"
                                : "";
}

bool are_same_cause(const std::string& entry, const std::string& other) {
  // From outside, a repeated row does not show which of two connectors has repeated it.
  constexpr std::array repeats{excuses::at_least_once.name, causes::at_least_once_offsets.name,
                               causes::sink_restart.name, causes::source_restart.name};
  return entry == other || (contains(repeats, entry) && contains(repeats, other));
}

// The evidence for each exact cause is an event inside a broker.
bool may_show_as(const std::string& exact, const std::string& seen) {
  using Causes = std::pair<std::string_view, std::string_view>;
  constexpr auto general =
      std::to_array<Causes>({{excuses::expired_offset.name, causes::begins_at_earliest.name},
                             {excuses::expired_offset.name, excuses::begins_at_latest.name},
                             {excuses::slow_poll.name, causes::at_least_once_commits.name},
                             {causes::share_lock_expired.name, causes::share_redelivery.name},
                             {causes::too_few_in_sync.name, causes::client_error.name},
                             {excuses::slow_transaction.name, causes::client_error.name},
                             {causes::expired_transactional_id.name, causes::client_error.name}});
  return contains(general, Causes(exact, seen));
}

}  // namespace logquake::scenario::real
