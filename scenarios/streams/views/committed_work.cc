#include "scenarios/streams/views/committed_work.h"

#include <utility>

#include "models/streams/facts.h"
#include "scenarios/kafka/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

template <class Fact>
bool CommittedWork::hold(const sim::TraceEvent& event) {
  const auto* fact = event.as<Fact>();
  auto* thread = fact == nullptr ? nullptr : thread_of(producers_[fact->life]);
  if (thread == nullptr || !thread->is_transactional) return false;
  auto& step = thread->steps.emplace_back(Step{event, std::make_shared<Fact>(*fact)});
  step.event.fact = step.fact.get();

  return true;
}

void CommittedWork::on_fact(const sim::TraceEvent& event) {
  history_.on_fact(event);
  if (const auto* assigned = event.as<streams::TaskAssigned>()) {
    const auto& producer =
        producers_[assigned->life] = {event.node, assigned->client + "-producer"};
    threads_[producer].application = assigned->application;
  } else if (const auto* starts = event.as<kafka::client::TransactionsInitializing>()) {
    // Every abort replaces the producer.
    if (auto* thread = thread_of({event.node, starts->client}))
      *thread = {thread->application, true, {}};
  }
  if (!history_->transactions().is_used()) return;
  if (const auto* ends = event.as<kafka::client::TransactionEnding>();
      ends != nullptr && ends->commits) {
    const auto transaction = history_->transactions().current(ends->session);
    if (auto* thread = thread_of({event.node, ends->client}))
      ending_[transaction->began] = {thread->application, std::exchange(thread->steps, {}),
                                     transaction};
  }
  is_held_ = hold<streams::RecordTaken>(event) || hold<streams::RecordDropped>(event) ||
             hold<streams::RecordUnmatched>(event) || hold<streams::RecordEmitted>(event) ||
             hold<streams::OperatorSaw>(event) || hold<streams::OperatorEmitted>(event) ||
             hold<streams::RecordsPaired>(event);
  note_outcomes();
}

void CommittedWork::note_outcomes() {
  committed_.clear();
  for (const auto& each : history_->transactions().just_committed()) {
    if (auto commit = ending_.extract(each->began))
      committed_.push_back(std::move(commit.mapped()));
  }
  for (const auto& each : history_->transactions().just_decided()) {
    const auto* thread = thread_of({each->node, each->client});
    const bool is_torn = (each->has_committed_batch || each->was_told_committed) &&
                         (each->has_aborted_batch || !each->asked_to_commit);
    if (thread == nullptr || !is_torn) continue;
    // transactions-are-atomic fails the run unless one of these two applies.
    const auto grant = history_->grant_for(*each);
    torn_.try_emplace(thread->application,
                      grant ? grant
                            : Grant{&excuses::hanging_transaction,
                                    Phrase("a late batch has joined a later transaction")});
  }
}

CommittedWork::Thread* CommittedWork::thread_of(const Producer& producer) {
  const auto found = threads_.find(producer);
  return found == threads_.end() ? nullptr : &found->second;
}

Grant CommittedWork::why_torn(const std::string& application) const {
  const auto found = torn_.find(application);
  return found == torn_.end() ? Grant{} : found->second;
}

}  // namespace logquake::scenario
