#include "scenarios/common/client_inbox.h"

#include <utility>

namespace logquake::scenario {

void ClientTask::end_part() {
  if (--open_parts_ == 0)
    result.status = result.message.empty() ? StepStatus::done : StepStatus::failed;
}

void ClientTask::note_error(const std::string& error) {
  if (result.message.empty()) result.message = error;
}

void ClientTask::abandon(const std::string& client) {
  note_error(client + " died");
  if (returns_unread) return end_part();
  result.status = StepStatus::failed;
}

void ClientInbox::add(std::shared_ptr<ClientTask> task) {
  task->add_part();
  tasks_.push_back(std::move(task));
  was_used_ = true;
  wake();
}

void ClientInbox::set_working(bool is_working) {
  is_working_ = is_working;
  if (is_working) wake();
}

void ClientInbox::wake() {
  if (signal_ != nullptr) signal_->notify_all();
}

ClientTurns::ClientTurns(sim::Node& node, Progress& progress, Pace pace)
    : node_(node),
      progress_(progress),
      inbox_(progress.inbox.get()),
      pace_(pace),
      signal_(node, "the next step") {
  if (inbox_ != nullptr) inbox_->signal_ = &signal_;
}

ClientTurns::~ClientTurns() {
  if (inbox_ == nullptr) return;
  inbox_->signal_ = nullptr;
  if (task_) inbox_->tasks_.push_front(task_);
  for (const auto& task : std::exchange(inbox_->tasks_, {})) task->abandon(node_.name());
}

void ClientTurns::begin() {
  if (pace_.after > Duration::zero()) await_release();
  if (inbox_ == nullptr) return rest(node_, progress_, pace_.after);
  next_due_ = node_.now() + pace_.after;
}

void ClientTurns::await_release() {
  while (progress_.is_held) node_.sleep_for(100ms);
}

bool ClientTurns::next(const std::function<void()>& on_idle) {
  if (own_rounds_ > 0) await_release();
  while (inbox_ != nullptr && !progress_.is_stopped && !progress_.is_held) {
    if (!inbox_->tasks_.empty()) {
      task_ = std::move(inbox_->tasks_.front());
      inbox_->tasks_.pop_front();
      return true;
    }
    const auto works = [this] {
      return inbox_->is_working_ && !inbox_->is_read_by_test && has_rounds_left();
    };
    if (works() && node_.now() >= next_due_) {
      inbox_->was_used_ = true;
      break;
    }
    if (works()) {
      signal_.wait(next_due_ - node_.now());
      continue;
    }
    if (on_idle) on_idle();
    signal_.wait_until([&] { return progress_.is_stopped || works() || !inbox_->tasks_.empty(); });
  }
  if (progress_.is_stopped || !has_rounds_left()) return false;
  ++own_rounds_;
  return true;
}

void ClientTurns::end_round() {
  if (inbox_ == nullptr) return rest(node_, progress_, pace_.every);
  if (task_) return std::exchange(task_, nullptr)->end_part();
  next_due_ = node_.now() + pace_.every;
}

}  // namespace logquake::scenario
