// HTTP requests that programs send, their parser, and their trace events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/format.h"
#include "sim/base/result.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::scenario {

struct SentRequest {
  std::string method{};
  std::string target{};                          // with the query
  std::map<std::string, std::string> headers{};  // by name in lower case
  std::string body{};
  bool keeps_alive = false;

  std::string path() const { return target.substr(0, target.find('?')); }
  /// "POST /charges". The query is left out, because it may hold credentials.
  std::string title() const { return format("{} {}", method, path()); }
};

class SentRequestParser {
 public:
  struct Step {
    std::size_t taken = 0;                       // zero: it needs more bytes
    std::shared_ptr<const SentRequest> whole{};  // null until a request is complete
    bool expects_continue = false;
  };

  SentRequestParser();
  ~SentRequestParser();

  /// Errors: invalid_argument, for bytes that are not HTTP/1.x.
  Result<Step> take(std::string_view bytes);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// "Service Unavailable".
std::string http_reason(std::int64_t status);

/// A stub or a program has a whole request of a program.
struct CallReceived {
  static constexpr std::string_view kind = "program.call-received";
  static constexpr sim::Level level = sim::Level::info;
  std::string service{};
  std::string caller{};  // a node
  std::string request{};
  std::string body{};                         // only at a stub; shortened
  std::shared_ptr<const SentRequest> data{};  // not hashed
  LOGQUAKE_FIELDS(service, caller, request, body);
  std::string sentence() const {
    return format("gets {} from {}{}{}", request, caller, body.empty() ? "" : ": ", body);
  }
};

struct CallAnswered {
  static constexpr std::string_view kind = "program.call-answered";
  static constexpr sim::Level level = sim::Level::info;
  std::string service{};
  std::string caller{};
  std::string request{};
  std::int64_t status = 0;
  bool is_replay = false;                     // of an earlier request with the same idempotency key
  bool is_dropped = false;                    // the caller does not get the response
  std::shared_ptr<const SentRequest> data{};  // not hashed; that of its CallReceived
  LOGQUAKE_FIELDS(service, caller, request, status, is_replay, is_dropped);
  std::string sentence() const {
    return format("answers {} of {} with HTTP {}{}{}", request, caller, status,
                  is_replay ? " without executing it again" : "",
                  is_dropped ? ", but the response is dropped (injected)" : "");
  }
};

using CallFacts = sim::FactList<CallReceived, CallAnswered>;

}  // namespace logquake::scenario
