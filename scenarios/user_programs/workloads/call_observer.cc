#include "scenarios/user_programs/workloads/call_observer.h"

#include <deque>
#include <utility>

#include "scenarios/common/nodes.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"
#include "sim/base/text.h"

namespace logquake::scenario {

namespace {

class CallObserver : public Interpreter {
 public:
  CallObserver(std::unique_ptr<Interpreter> inner, std::string caller, bool& owes_answer)
      : inner_(std::move(inner)), caller_(std::move(caller)), owes_answer_(owes_answer) {}

  void on_message(const sim::Payload& message, Passage& passage) override {
    inner_->on_message(message, passage);
    const auto* stream = message.as<StreamBytes>();
    if (stream == nullptr || !is_http_) return;
    for (unread_ += stream->content; !unread_.empty();) {
      const auto step = parser_.take(unread_);
      is_http_ = step.ok();
      if (!step || step->taken == 0) return;
      unread_.erase(0, step->taken);
      if (!step->whole) continue;
      unanswered_.push_back(step->whole);
      owes_answer_ = true;
      record(passage, CallReceived{{}, caller_, step->whole->title(), {}, step->whole});
    }
  }

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    // A response begins a write of its own, unless the caller pipelines its requests.
    const auto text = logquake::text_of(bytes);
    constexpr std::size_t status_at = 9;  // in "HTTP/1.1 200 OK"
    const bool is_response = text.starts_with("HTTP/1.") && text.size() > status_at;
    const auto status = is_response ? parse_number<int>(text.substr(status_at, 3)).value_or(0) : 0;
    if (status >= 200 && !unanswered_.empty()) {
      const auto request = std::move(unanswered_.front());
      unanswered_.pop_front();
      owes_answer_ = !unanswered_.empty();
      record(passage, CallAnswered{{}, caller_, request->title(), status, false, false, request});
    }
    return inner_->on_bytes(bytes, passage);
  }

  bool awaits_answer() const override { return inner_->awaits_answer(); }

 private:
  template <class Fact>
  static void record(Passage& passage, Fact fact) {
    passage.facts.emplace_back([fact = std::move(fact)](sim::Node& node) mutable {
      fact.service = node.group();
      node.record(fact);
    });
  }

  std::unique_ptr<Interpreter> inner_;
  std::string caller_;
  bool& owes_answer_;
  SentRequestParser parser_;
  std::string unread_;
  std::deque<std::shared_ptr<const SentRequest>> unanswered_;
  bool is_http_ = true;
};

}  // namespace

std::unique_ptr<Interpreter> call_observer(std::unique_ptr<Interpreter> inner, std::string caller,
                                           bool& owes_answer) {
  if (without_number(caller) == "http") return inner;
  return std::make_unique<CallObserver>(std::move(inner), std::move(caller), owes_answer);
}

}  // namespace logquake::scenario
