#include "scenarios/platform/ledger/client_outages.h"

#include <algorithm>

#include "models/queue/facts.h"
#include "models/services/facts.h"
#include "reports/plain_text.h"
#include "reports/stored_names.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/queue/excuses.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

using report::counted;

Outage outage_of(const Excuse& excuse, std::string unit, std::int64_t count, Phrase message,
                 const ClientTroubles::Cause& cause, std::vector<std::string> scopes) {
  std::vector<sim::EventId> facts;
  if (cause.fact != sim::EventId()) facts.push_back(cause.fact);
  return {{std::string(excuse.clause), report::Harm::outage, std::move(message), std::move(scopes),
           count, std::move(facts), std::move(unit)},
          {&excuse, cause.why, {}, cause.allowed_by.text, cause.allowed_by.entry}};
}

void ApplicationTroubles::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<services::ListenerStopped, queue::PublishAnswered, ProgramExited,
                     traffic::ProduceFailed>();
  if (const auto* stopped = event.as<services::ListenerStopped>()) {
    add(event, excuses::fatal_error,
        Phrase("a listener of {} stopped with {}: another member has the same group.instance.id",
               stopped->service, stopped->error),
        causes::shared_instance_id, {report::group_scope(stopped->group)});
  } else if (const auto* answered = event.as<queue::PublishAnswered>()) {
    if (answered->answer == "nack")
      add(event, excuses::failed_write, Phrase("RabbitMQ answered a publish with nack"),
          causes::nack);
  } else if (const auto* exited = event.as<ProgramExited>()) {
    if (exited->code != 0 && !exited->was_stopped)
      add(event, excuses::fatal_error,
          Phrase("program {} exited with code {}", exited->program, exited->code),
          causes::program_exit);
  } else if (const auto* failed = event.as<traffic::ProduceFailed>()) {
    // Whether a client library gives up after a retriable error cannot be seen on the wire.
    // No program can avoid the injected one; what counts is whether it loses the record.
    const auto error = kafka::error_named(failed->error);
    if (error && failed->error != traffic::injected_error && !kafka::is_retriable(*error))
      add(event, excuses::failed_write,
          Phrase("a batch of program {} for topic {} was rejected with {}", failed->program,
                 failed->partition.topic, failed->error),
          {causes::client_error, failed->error}, {report::topic_scope(failed->partition.topic)});
  }
}

void ApplicationTroubles::add(const sim::TraceEvent& event, const Excuse& excuse, Phrase message,
                              AllowedBy allowed_by, std::vector<std::string> scopes) {
  const auto* unit = &excuse == &excuses::fatal_error ? "fatal client error" : report::failed_send;
  auto first =
      outage_of(excuse, unit, 0, message, {std::move(allowed_by), "", event.id}, std::move(scopes));
  ++outages_.try_emplace(std::move(message), std::move(first)).first->second.what.count;
}

std::vector<Outage> ApplicationTroubles::outages() const {
  std::vector<Outage> all;
  for (const auto& [message, outage] : outages_) {
    auto& what = all.emplace_back(outage).what;
    if (what.count > 1) what.message += Phrase(" ({} times)", what.count);
  }
  return all;
}

std::vector<Outage> client_outages(const ClientTroubles& troubles,
                                   const std::set<std::string>& internal) {
  std::vector<Outage> all;
  for (const auto& [key, tally] : troubles.failed_sends()) {
    const auto& [topic, error, allowed_by] = key;
    if (internal.contains(topic)) continue;
    all.push_back(outage_of(
        excuses::failed_write, report::failed_send, tally.count,
        Phrase("{} to topic {} failed with {}", counted(tally.count, "send"), topic, error),
        tally.cause, {report::topic_scope(topic)}));
  }
  for (const auto& [key, tally] : troubles.fatal_errors()) {
    all.push_back(outage_of(
        excuses::fatal_error, "fatal client error", tally.count,
        Phrase("{} exited{}", key.first, tally.count > 1 ? Phrase(" {} times", tally.count) : ""),
        tally.cause));
  }
  for (const auto& [group, length, cause] : troubles.offline_groups()) {
    if (length < shortest_reported_stall) continue;
    all.push_back(outage_of(excuses::long_stall, "stall", 1,
                            Phrase("group {} could neither commit nor rebalance for {}", group,
                                   report::rounded_text(length)),
                            cause, {report::group_scope(group)}));
  }
  return all;
}

std::vector<Outage> statement_outages(const Loads& clients) {
  std::vector<Outage> all;
  for (const auto& client : clients) {
    const auto& unserved = client->unserved;
    if (unserved.failed == 0) continue;
    all.push_back(outage_of(excuses::failed_write, report::failed_statement, unserved.failed,
                            Phrase("{} failed", counted(unserved.failed, "SQL statement")),
                            {{causes::client_error, unserved.trouble.text().substr(
                                                        0, unserved.trouble.text().find(" ("))},
                             unserved.trouble}));
  }
  return all;
}

}  // namespace logquake::scenario::ledger
