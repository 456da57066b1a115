// HTTP at the control port: the playground's page, and what it and `logquake ctl` ask for.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "commands/serve/listening_port.h"
#include "harness/steps/control_reply.h"

namespace logquake::scenario {

class ControlServer {
 public:
  struct NewFacts {
    std::string json;        // a list, in one line
    std::int64_t count = 0;  // the number of trace events so far
  };
  struct Handlers {
    std::function<void(const std::string& words, std::function<void(const ControlReply&)>)> obey{};
    std::function<std::string()> state{};  // JSON, in one line
    std::function<std::string()> ready{};
    /// Returns the trace events that follow the first `after`.
    std::function<NewFacts(std::int64_t after)> facts{};
    /// Of `logquake play`, in place of all others: see Playground.
    std::function<std::string(const std::string& tab, const std::string& request)> call{};
  };
  /// Unless it is `open_to_all`, it answers only requests that name a host of this machine.
  ControlServer(Handlers handlers, bool open_to_all)
      : handlers_(std::move(handlers)), open_to_all_(open_to_all) {}
  ControlServer(const ControlServer&) = delete;
  ControlServer& operator=(const ControlServer&) = delete;
  ~ControlServer();

  void admit(ListeningPort::Socket socket);
  /// Sends the state to the pages that follow and have read the last one.
  void tell_pages();
  /// Whether an answer is still being written.
  bool is_writing() const;

 private:
  class Call;

  Handlers handlers_;
  bool open_to_all_;
  std::vector<std::weak_ptr<Call>> calls_;
};

}  // namespace logquake::scenario
