// Records that no broker stored, although a program committed their input or sent them with acks=0
// (S-PRG-12).
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/platform/views/awaited_outputs.h"
#include "scenarios/platform/views/processes.h"
#include "scenarios/program_traffic/checkers/checkers.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "sim/base/ascii.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {
namespace {

/// Topic, and digests of key and value: a retry may use another batch and another partition.
using Content = std::tuple<std::string, std::int64_t, std::int64_t>;

std::vector<Content> contents_of(const kafka::TopicPartition& partition, ByteView bytes) {
  std::vector<Content> contents;
  const auto batch = kafka::wire::decode(bytes);
  if (!batch) return contents;
  for (const auto& each : batch->records)
    contents.emplace_back(partition.topic, kafka::client::digest_of(each.record.key),
                          kafka::client::digest_of(each.record.value));
  return contents;
}

bool is_for_dead_letters(const std::string& topic) {
  constexpr std::array words{"dlq", "dlt", "dead", "retry", "error", "fail"};
  return std::ranges::any_of(words, [name = lower_case(topic)](const char* word) {
    return name.find(word) != std::string::npos;
  });
}

class LostSends : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    processes_.on_fact(event);
    outputs_.on_fact(event);
    if (const auto* batch = event.as<kafka::BatchAppended>()) {
      if (!batch->as_leader || unstored_.empty()) return;
      for (const auto& content : contents_of(batch->partition, batch->bytes)) {
        if (unstored_.erase(content) > 0) stored_.insert(content);
      }
    } else if (const auto* answer = event.as<HttpAnswered>()) {
      http_servers_.insert(answer->program);
    } else if (const auto* call = event.as<CallReceived>()) {
      http_servers_.insert(call->service);
    } else if (const auto* process = processes_->on(event.node_name)) {
      on_traffic(*process, event);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (unstored_.empty()) return;
    const auto complete = outputs_->count().complete_outputs;
    for (const auto& [content, send] : unstored_) {
      const auto& process = processes_->all()[send.process];
      const bool may_retry = process.is_running() && (!ending.pending.empty() ||
                                                      send.at > processes_->due_until(ending.now));
      if (!send.inputs.empty() || may_retry) continue;
      // The send may belong to a request, which the program then answered with an error.
      if (!send.has_acks_0 && http_servers_.contains(process.program)) continue;
      const auto& topic = std::get<std::string>(content);
      if (complete.contains(topic)) continue;
      const auto message =
          send.has_acks_0
              ? Phrase("no broker stored a record that {} sent to {} with acks=0", process.machine,
                       topic)
              : Phrase("{} committed its input, but no broker stored a record that it sent to {}{}",
                       process.machine, topic,
                       send.error.empty() ? "" : format(" ({})", send.error));
      report_finding(
          findings, send.has_acks_0 ? excuses::program_acks_0 : excuses::program_lost_send,
          {{}, report::Harm::loss, message, {report::topic_scope(topic)}, 1, {send.fact}});
    }
  }

 private:
  struct Send {
    std::size_t process = 0;
    kafka::TopicPartition partition;
    sim::EventId fact;
    Instant at;
    bool has_acks_0 = false;
    /// Which record caused it is unknown, so all that were fetched must be committed.
    std::map<kafka::TopicPartition, std::int64_t> inputs{};
    std::string error{};
  };

  void on_traffic(const Process& process, const sim::TraceEvent& event) {
    if (const auto* sent = event.as<ProduceSent>()) {
      if (!sent->transactional_id.empty()) return;
      Send send{process.number, sent->partition, event.id, event.at, sent->acks == 0};
      bool has_input = false;
      for (const auto& [partition, reading] : process.readings) {
        has_input = has_input || reading.next > reading.start;
        if (reading.has_uncommitted()) send.inputs[partition] = reading.next;
      }
      for (const auto& content : contents_of(sent->partition, sent->batch.view())) {
        forget_replaced(process, content);
        if ((has_input || send.has_acks_0) && !stored_.contains(content))
          unstored_.try_emplace(content, send);
      }
    } else if (const auto* commit = event.as<CommitAcknowledged>()) {
      for (auto& [content, send] : unstored_) {
        const auto input = send.inputs.find(commit->partition);
        if (send.process == process.number && input != send.inputs.end() &&
            input->second <= commit->offset)
          send.inputs.erase(input);
      }
    } else if (const auto* fetched = event.as<Fetched>()) {
      // The input is processed again, perhaps with a new timestamp or id in its output.
      std::erase_if(unstored_, [&](const auto& each) {
        const auto input = each.second.inputs.find(fetched->partition);
        return each.second.process == process.number && input != each.second.inputs.end() &&
               fetched->offset < input->second;
      });
    } else if (const auto* failed = event.as<ProduceFailed>()) {
      for (auto& [content, send] : unstored_) {
        if (send.process == process.number && send.partition == failed->partition)
          send.error = failed->error;
      }
    }
  }

  /// A rejected send is handled if, before the commit, a dead letter follows it, or a record with its
  /// key: a retry may have a new timestamp or id in its value.
  void forget_replaced(const Process& process, const Content& next) {
    std::erase_if(unstored_, [&](const auto& each) {
      const auto& [content, send] = each;
      if (send.process != process.number || send.error.empty() || send.inputs.empty()) return false;
      if (std::get<0>(content) != std::get<0>(next)) return is_for_dead_letters(std::get<0>(next));
      return content != next && std::get<1>(content) == std::get<1>(next) &&
             std::get<1>(next) != kafka::client::digest_of(std::nullopt);
    });
  }

  sim::SharedView<Processes> processes_;
  sim::SharedView<AwaitedOutputs> outputs_;
  std::map<Content, Send> unstored_;
  std::set<Content> stored_;
  std::set<std::string> http_servers_;
};

}  // namespace

std::unique_ptr<Checker> lost_sends() { return std::make_unique<LostSends>(); }

}  // namespace logquake::scenario::traffic
