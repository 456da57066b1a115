// A reference for the KRaft controller: broker sessions from its requests, and metadata from its records.
#include <algorithm>
#include <map>
#include <optional>

#include "harness/scenario/step_checker.h"
#include "models/kraft/facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/kafka/checkers/broker_steps.h"
#include "scenarios/kafka/checkers/kraft_partitions.h"
#include "sim/base/phrase.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::kafka::kraft::checks {
namespace {

bool is_about_session(const sim::Payload& request) {
  return request.as<BrokerHeartbeat>() != nullptr || request.as<BrokerRegistration>() != nullptr;
}

/// One controller epoch, with the records that are not committed yet.
struct ControllerTerm {
  struct Session {
    Instant last_heartbeat{};
    std::int64_t metadata_end = 0;
    std::int64_t shutdown_offset = -1;
  };
  MetadataState state;
  std::map<BrokerId, Session> sessions;
};

/// The rules for all but partitions. `term.state` does not have the batch yet.
struct DecisionRules {
  ControllerTerm& term;
  const ControllerDecided& decided;
  Instant now;
  scenario::Findings& findings;

  void require(bool holds, const char* clause, BrokerId broker, const char* what) const {
    if (!holds) findings.violation(clause, Phrase("broker {}: the controller {}", broker, what));
  }

  bool has_session(BrokerId broker) const {
    const auto found = term.sessions.find(broker);
    return found != term.sessions.end() &&
           now - found->second.last_heartbeat < decided.config.kraft.session_timeout;
  }

  const BrokerRecord* after(BrokerId broker) const {
    const BrokerRecord* found = term.state.broker(broker);
    for (const auto& each : decided.batch.brokers) {
      if (each.id == broker) found = &each;
    }
    return found;
  }

  // K-KR-33, K-KR-45.
  void check_timer() const {
    for (const auto& [id, before] : term.state.brokers) {
      const bool must_be_fenced = before.is_fenced || !has_session(id);
      require(after(id)->is_fenced == must_be_fenced, "K-KR-45", id,
              must_be_fenced ? "does not fence it although its session has expired"
                             : "fences it before its session has expired");
    }
  }

  void check_request(const sim::Payload& request, const ControllerReply& reply) const {
    for (const auto& topic : decided.batch.topics) {
      if (term.state.topics.contains(topic.name) != topic.id.is_none())
        findings.violation(
            "K-KR-40", Phrase("the controller creates or deletes the topic {} twice", topic.name));
    }
    if (reply.error != ErrorCode::none) return;
    if (const auto* heartbeat = request.as<BrokerHeartbeat>())
      return check(*heartbeat, reply.value == 1);
    if (const auto* registration = request.as<BrokerRegistration>())
      return check(*registration, BrokerEpoch(reply.value));
    if (const auto* allocation = request.as<AllocateIds>())
      require(reply.value >= term.state.next_producer_id &&
                  reply.value + producer_id_block <= decided.batch.next_producer_id,
              "K-KR-39", allocation->broker,
              "gives it producer ids that are taken, or does not record them");
  }

  void check(const BrokerRegistration& request, BrokerEpoch told) const {
    const BrokerId id = request.broker.id;
    const auto* before = term.state.broker(id);
    const auto* stored = after(id);
    if (stored == nullptr || stored->epoch != told ||
        stored->incarnation != request.broker.incarnation)
      return require(false, "K-KR-30", id, "confirms a registration that it has not recorded");
    if (before != nullptr && before->incarnation == stored->incarnation)
      return require(*before == *stored, "K-KR-42", id,
                     "changes the state of an incarnation that registers again");
    require(stored->is_fenced && told.value() == decided.offset, "K-KR-30", id,
            "registers it unfenced, or with an epoch that is not the record's offset");
    if (before != nullptr) {
      require(!has_session(id) || (before->is_fenced && !decided.config.release.is_kafka_4()),
              "K-KR-42", id, "registers a new incarnation while the old one has a session");
      require(stored->was_clean == (request.previous_epoch == before->epoch), "K-KR-43", id,
              "records its last shutdown as clean or unclean against its previous broker epoch");
    }
    term.sessions.erase(id);
  }

  void check(const BrokerHeartbeat& request, bool may_stop) const {
    const BrokerId id = request.broker;
    const auto* before = term.state.broker(id);
    if (before == nullptr || before->epoch != request.epoch)
      return require(false, "K-KR-31", id, "accepts a heartbeat with a stale broker epoch");
    auto& session = term.sessions[id];
    session.last_heartbeat = now;
    session.metadata_end = request.metadata_end;
    const bool is_ready = !request.wants_fence && !request.wants_shutdown &&
                          request.metadata_end > request.epoch.value();
    require(after(id)->is_fenced == (before->is_fenced ? !is_ready : may_stop), "K-KR-32", id,
            "fences or unfences it against its heartbeat");
    if (after(id)->is_shutting_down && !before->is_shutting_down)
      session.shutdown_offset = decided.offset;
    if (!may_stop || before->is_fenced) return;
    const bool leads = std::ranges::any_of(
        term.state.partitions, [id](const auto& each) { return each.second.leader == id; });
    const bool is_known = std::ranges::all_of(term.sessions, [&](const auto& other) {
      return !term.state.is_active(other.first) ||
             other.second.metadata_end > session.shutdown_offset;
    });
    require(request.wants_shutdown && !leads && is_known, "K-KR-35", id,
            "lets it stop before all active brokers know its successors");
  }
};

class MetadataRecordsAreValid : public scenario::StepChecker {
 public:
  void on_fact(const sim::TraceEvent& event, scenario::Findings& findings) override {
    event.subscribe_to<EntryCommitted, ControllerAsked, ControllerDecided, ControllerAnswered,
                       MetadataReplayed, MetadataAdopted, sim::NodeStarted>();
    if (const auto* entry = event.as<EntryCommitted>()) {
      if (entry->offset == std::ssize(committed_epochs_)) committed_epochs_.push_back(entry->epoch);
    } else if (const auto* asked = event.as<ControllerAsked>()) {
      controllers_[event.node].asked.emplace(*asked);
    } else if (const auto* decided = event.as<ControllerDecided>()) {
      check_decision(*decided, event, findings);
    } else if (const auto* answered = event.as<ControllerAnswered>()) {
      check_answer(*answered, event, findings);
    } else if (const auto* replayed = event.as<MetadataReplayed>()) {
      committed_.try_emplace(replayed->offset, replayed->batch);
    } else if (const auto* adopted = event.as<MetadataAdopted>()) {
      check_state(*adopted, event, findings);
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      controllers_.erase(event.node);
    }
  }

  void at_end(const scenario::Ending& /*ending*/, scenario::Findings& findings) override {
    if (answers_ > 0)
      findings.promise(
          "K-INV-34",
          Phrase("{} controller responses, each after its records were committed", answers_));
  }

 private:
  struct Unanswered {
    const sim::Payload* request;
    std::size_t last_offset;
    std::int32_t epoch;
  };
  struct Controller {
    ControllerTerm term;
    std::optional<ControllerAsked> asked;
    std::vector<Unanswered> unanswered;
  };

  static Instant clock_at(const sim::TraceEvent& event) {
    return event.machine != nullptr ? event.machine->now() : event.at;
  }

  void check_state(const MetadataAdopted& adopted, const sim::TraceEvent& event,
                   scenario::Findings& findings) {
    MetadataState expected;
    for (const auto& [offset, batch] : committed_) {
      if (offset < adopted.end) replay(expected, batch);
    }
    const auto fields = [](const MetadataState& state) {
      return std::tie(state.brokers, state.topics, state.partitions, state.configs,
                      state.next_producer_id);
    };
    if (fields(expected) != fields(adopted.state))
      findings.violation(
          "K-INV-33",
          Phrase("the metadata of {} at offset {} is not what the committed records give",
                 event.node_name, adopted.end));
    if (!adopted.activates) return;
    auto& term = controllers_[event.node].term = {std::move(expected), {}};
    for (const auto& [id, broker] : term.state.brokers) {
      if (!broker.is_fenced) term.sessions[id] = {clock_at(event)};
    }
  }

  void check_decision(const ControllerDecided& decided, const sim::TraceEvent& event,
                      scenario::Findings& findings) {
    auto& [term, asked, unanswered] = controllers_[event.node];
    const DecisionRules rules{term, decided, clock_at(event), findings};
    const bool is_empty = decided.batch == MetadataBatch{};
    if (asked) {
      rules.check_request(asked->request, asked->reply);
      unanswered.push_back({&asked->request,
                            static_cast<std::size_t>(decided.offset - (is_empty ? 1 : 0)),
                            decided.epoch});
    } else {
      rules.check_timer();
    }
    if (!is_empty)
      check_partition_records(term.state, decided, asked ? asked->request : sim::Payload(),
                              findings);
    asked.reset();
  }

  // K-KR-16.
  void check_answer(const ControllerAnswered& answered, const sim::TraceEvent& event,
                    scenario::Findings& findings) {
    auto& unanswered = controllers_[event.node].unanswered;
    const auto found = std::ranges::find(unanswered, &answered.request, &Unanswered::request);
    // The quorum answers some other requests without the controller.
    bool is_justified = !is_about_session(answered.request);
    if (found != unanswered.end()) {
      is_justified = found->last_offset < committed_epochs_.size() &&
                     committed_epochs_[found->last_offset] == found->epoch;
      unanswered.erase(found);
    }
    if (answered.reply.error == ErrorCode::not_controller) return;
    ++answers_;
    if (!is_justified)
      findings.violation("K-INV-34",
                         Phrase("the controller on {} responds from metadata that is not committed",
                                event.node_name));
  }

  std::map<sim::NodeId, Controller> controllers_;
  std::map<std::int64_t, MetadataBatch> committed_;
  std::vector<std::int32_t> committed_epochs_;  // by offset
  std::int64_t answers_ = 0;
};

}  // namespace
}  // namespace logquake::kafka::kraft::checks

namespace logquake::scenario {

CheckerFactory metadata_records_are_valid() {
  return factory_of<kafka::kraft::checks::MetadataRecordsAreValid>("metadata-records-are-valid");
}

}  // namespace logquake::scenario
