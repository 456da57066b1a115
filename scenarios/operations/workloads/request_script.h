// A short exchange of raw Kafka requests. Correct clients send stale or invalid requests only after
// rare faults, so a script builds up a known state and then sends them on purpose.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "models/client/admin_core.h"
#include "models/protocol/produce.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/operations/workloads/caller.h"

namespace logquake::scenario::operations {

/// Finds the first error code anywhere in a response.
struct FirstError {
  kafka::ErrorCode code = kafka::ErrorCode::none;

  template <class T>
  void operator()(std::string_view name, std::vector<T>& values) {
    for (auto& each : values) (*this)(name, each);
  }
  template <class T>
  void operator()(std::string_view /*name*/, T& value) {
    if constexpr (std::is_same_v<T, kafka::ErrorCode>) {
      if (code == kafka::ErrorCode::none) code = value;
    } else if constexpr (requires { value.io(*this); }) {
      value.io(*this);
    }
  }
};

/// After a failed step or a retriable error the broker's state is unknown, so the script sends and
/// checks nothing more.
class RequestScript {
 public:
  RequestScript(Caller& by, kafka::AdminCore& admin) : caller(by), admin_(admin) {}

  // Each chooses the broker of the following requests.
  void to_coordinator(const std::string& key, kafka::CoordinatorKeyType type = {});
  /// Of partition 0 of the workload's topic; returns its epoch.
  kafka::LeaderEpoch to_leader();
  void to_any_broker();
  /// Instead of the newest version.
  void use_version(kafka::ApiKey api, std::int16_t version) { versions_[api] = version; }

  /// A request that the rest of the script relies on. The response is empty if the script has ended.
  template <class Request>
  typename Request::Response step(const Request& request) {
    auto response = send(request);
    is_running_ = succeeded();
    return response;
  }

  /// A request that may fail.
  template <class Request>
  typename Request::Response send(const Request& request) {
    for (int attempt = 1; is_running_; ++attempt) {
      const auto connected = connection_->connect();
      const auto id = connected ? connection_->send_in(version_of(Request::api_key), request)
                                : Result<kafka::CorrelationId>(connected.error());
      auto response = id ? connection_->await<typename Request::Response>(*id, 4s) : id.error();
      FirstError first{response ? kafka::ErrorCode::none : kafka::ErrorCode::network_exception};
      if (response) response->io(first);
      if (should_repeat(Request::api_key, first.code, attempt)) continue;
      if (response) return std::move(*response);
    }
    return {};
  }

  /// In one case of three, sends a request that must fail because of `flaw`.
  template <class Request>
  void reject(std::string_view clause, std::string_view flaw, const Request& request) {
    if (!is_running_ || !caller.one_in(3)) return;
    send(request);
    expect(!succeeded(), clause, format("{} {} is rejected", name_of(Request::api_key), flaw));
  }

  void expect(bool holds, std::string_view clause, std::string_view contract) {
    if (is_running_) caller.expect(holds, clause, contract);
  }
  bool is_running() const { return is_running_; }
  bool succeeded() const { return is_running_ && last_error_ == kafka::ErrorCode::none; }

  /// One record for partition 0 of the workload's topic.
  kafka::ProduceRequest produce(const kafka::wire::BatchHeader& header) const;

  Caller& caller;

 private:
  void to_broker(kafka::BrokerId broker);
  std::int16_t version_of(kafka::ApiKey api) const;
  bool should_repeat(kafka::ApiKey api, kafka::ErrorCode error, int attempt);

  kafka::AdminCore& admin_;
  kafka::BrokerConnection* connection_ = nullptr;
  std::map<kafka::ApiKey, std::int16_t> versions_;
  kafka::ErrorCode last_error_{};
  bool is_running_ = true;
};

/// A copy with one field changed.
template <class Request, class Field>
Request with(Request request, Field Request::*field, std::type_identity_t<Field> value) {
  request.*field = std::move(value);
  return request;
}

void classic_group_script(RequestScript& script);
void consumer_group_script(RequestScript& script);
void transaction_script(RequestScript& script);
void produce_script(RequestScript& script);
void fetch_script(RequestScript& script);
void describe_script(RequestScript& script);

}  // namespace logquake::scenario::operations
