// Wraps the interpreter of one connection, and adds trace events for the messages that pass.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <utility>

#include "harness/endpoint/door.h"

namespace logquake::scenario::traffic {

class Observer : public Interpreter {
 public:
  Observer(std::unique_ptr<Interpreter> inner, std::string server)
      : inner_(std::move(inner)), server_(std::make_shared<std::string>(std::move(server))) {}

  void on_connected(Passage& passage) override { inner_->on_connected(passage); }

  std::size_t on_bytes(ByteView bytes, Passage& passage) final {
    const auto known = passage.inward.size();
    const auto taken = inner_->on_bytes(bytes, passage);
    on_requests_from(known, passage);
    return taken;
  }

  void on_message(const sim::Payload& message, Passage& passage) final {
    const auto known = passage.inward.size();
    inner_->on_message(message, passage);
    on_response(message, passage);
    on_requests_from(known, passage);
  }

  bool awaits_answer() const final { return inner_->awaits_answer(); }

  /// Fills in `program`, which is the group of the machine.
  template <class Fact>
  static void record(Passage& passage, Fact fact) {
    passage.facts.emplace_back([fact = std::move(fact)](sim::Node& node) mutable {
      fact.program = node.group();
      node.record(fact);
    });
  }

 protected:
  virtual void on_request(const sim::Payload& message, Passage& passage) = 0;
  virtual void on_response(const sim::Payload& message, Passage& passage) = 0;

  const std::string& server() const { return *server_; }
  /// Expires when the connection is closed.
  std::weak_ptr<const void> while_open() const { return server_; }

 private:
  void on_requests_from(std::size_t first, Passage& passage) {
    for (auto at = first; at < passage.inward.size(); ++at) on_request(passage.inward[at], passage);
  }

  std::unique_ptr<Interpreter> inner_;
  std::shared_ptr<const std::string> server_;
};

std::unique_ptr<Interpreter> kafka_observer(std::unique_ptr<Interpreter> inner, std::string server);
std::unique_ptr<Interpreter> sql_observer(std::unique_ptr<Interpreter> inner, std::string server);

}  // namespace logquake::scenario::traffic
