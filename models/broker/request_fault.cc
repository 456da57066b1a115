#include "models/broker/request_fault.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "models/protocol/adapter_apis.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::kafka {
namespace request_fault_text {
namespace {

constexpr std::array apis_without_topics{ApiKey::find_coordinator,  ApiKey::join_group,
                                         ApiKey::heartbeat,         ApiKey::leave_group,
                                         ApiKey::sync_group,        ApiKey::describe_groups,
                                         ApiKey::list_groups,       ApiKey::api_versions,
                                         ApiKey::init_producer_id,  ApiKey::delete_groups,
                                         ApiKey::describe_cluster,  ApiKey::add_offsets_to_txn,
                                         ApiKey::end_txn,           ApiKey::describe_transactions,
                                         ApiKey::list_transactions, ApiKey::consumer_group_describe,
                                         ApiKey::add_raft_voter,    ApiKey::remove_raft_voter};
// These name topics, but fail as a whole.
constexpr std::array apis_without_topic_filter{ApiKey::write_txn_markers,
                                               ApiKey::describe_quorum,
                                               ApiKey::consumer_group_heartbeat,
                                               ApiKey::share_group_heartbeat,
                                               ApiKey::share_group_describe,
                                               ApiKey::share_fetch,
                                               ApiKey::share_acknowledge,
                                               ApiKey::initialize_share_group_state,
                                               ApiKey::read_share_group_state,
                                               ApiKey::write_share_group_state,
                                               ApiKey::delete_share_group_state,
                                               ApiKey::read_share_group_state_summary,
                                               ApiKey::describe_share_group_offsets,
                                               ApiKey::alter_share_group_offsets,
                                               ApiKey::delete_share_group_offsets};

logquake::Error invalid(std::string message) {
  return {logquake::ErrorCode::invalid_argument, std::move(message)};
}

logquake::Error expected(std::string_view what, std::string_view found) {
  return invalid(format("expected {}, found \"{}\"", what, found));
}

/// Removes the first word from `text`. Empty if there is none.
std::string take_word(std::string_view& text) {
  constexpr std::string_view blanks = " \t\r\n";
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  std::string word(text.substr(0, text.find_first_of(blanks)));
  text.remove_prefix(word.size());
  return word;
}

Status read_error(const std::string& value, ErrorCode& error) {
  // librdkafka and kafka-python still use the name from before Kafka 2.6.
  const auto name = upper_case(value) == "NOT_LEADER_FOR_PARTITION" ? "NOT_LEADER_OR_FOLLOWER"
                                                                    : upper_case(value);
  std::vector<std::string> names;
  constexpr std::int16_t highest = 255;  // the known codes have gaps
  for (std::int16_t number = -1; number <= highest; ++number) {
    if (number == 0 || error_code(number) != static_cast<ErrorCode>(number)) continue;
    names.push_back(to_string(error_code(number)));
    if (names.back() != name && parse_number<std::int16_t>(value) != number) continue;
    error = error_code(number);
    return {};
  }
  if (const auto near = nearest(name, names))
    return invalid(format("Kafka has no error \"{}\"; did you mean \"{}\"?", value, *near));
  return expected("the name or number of a Kafka error, such as NOT_LEADER_OR_FOLLOWER", value);
}

Status read_duration(const std::string& value, Duration& duration) {
  const auto parsed = parse_duration(value);
  if (!parsed || *parsed <= Duration::zero() || *parsed > 24h)
    return expected("a duration above 0 and of at most 24h, such as 2s", value);
  duration = *parsed;
  return {};
}

Status read_share(const std::string& value, Ratio& share) {
  const auto parsed =
      parse_ratio(value.ends_with('%') ? value.substr(0, value.size() - 1) + "/100" : value);
  if (!parsed || parsed->numerator == 0 || parsed->numerator > parsed->denominator)
    return expected("a fraction or a whole percentage, above 0 and at most 1, such as 1/8 or 25%",
                    value);
  share = *parsed;
  return {};
}

Status read_option(const std::string& key, const std::string& value,
                   const std::vector<std::string>& brokers, RequestFault& fault) {
  if (key == "error") return read_error(value, fault.error);
  fault.holds_request |= key == "hold";
  if (key == "delay" || key == "hold") return read_duration(value, fault.delay);
  if (key == "for") return read_duration(value, fault.duration);
  if (key == "share") return read_share(value, fault.share);
  if (key == "count") {
    fault.count = parse_number<std::int32_t>(value);
    if (value != "all" && fault.count.value_or(0) < 1)
      return expected("a number from 1 to 2147483647, or all", value);
  } else if (key == "optional") {
    if (value != "true" && value != "false") return expected("true or false", value);
    fault.is_optional = value == "true";
  } else if (key == "drop" && value == "request") {
    fault.drop = RequestFault::Drop::request;
  } else if (key == "drop") {
    if (value != "response" && value != "connection")
      return expected("request, response or connection", value);
    fault.drop =
        value == "response" ? RequestFault::Drop::response : RequestFault::Drop::connection;
  } else if (key == "broker") {
    fault.broker = parse_number<int>(value) ? "broker-" + value : value;
    if (!contains(brokers, fault.broker) && value != "controller" &&
        !value.starts_with("leader-of:"))
      return expected(joined(brokers) + ", controller or leader-of:PARTITION", value);
  } else if (key == "topic") {
    if (contains(apis_without_topics, fault.api))
      return invalid(format("{} requests name no topic", name_of(fault.api)));
    if (contains(apis_without_topic_filter, fault.api))
      return invalid(format("{} requests cannot be selected by topic", name_of(fault.api)));
    fault.topic = value;
  } else {
    fault.client = value;
  }
  return {};
}

Result<RequestFault> read(std::string_view text, const std::vector<std::string>& brokers) {
  const std::vector<std::string> keys{"error",  "delay",  "drop",  "count", "share",   "for",
                                      "broker", "client", "topic", "hold",  "optional"};
  constexpr std::string_view effects =
      "error=NAME, delay=DURATION, hold=DURATION, drop=request, drop=response or drop=connection";
  const auto api = parse_client_api(take_word(text));
  if (!api) return api.error();
  RequestFault fault{.api = *api};
  std::set<std::string> given;
  for (auto word = take_word(text); !word.empty(); word = take_word(text)) {
    const auto key = word.substr(0, word.find('='));
    if (key.size() + 1 >= word.size())
      return expected(format("OPTION=VALUE, such as {}", effects), word);
    if (!contains(keys, key))
      return invalid(format("unknown option \"{}\"{}", key, suggestion(key, keys)));
    if (!given.insert(key).second) return invalid(format("{} is given twice", key));
    if (const auto done = read_option(key, word.substr(key.size() + 1), brokers, fault); !done)
      return invalid(format("{}: {}", key, done.error().message));
  }
  if (!given.contains("error") && fault.delay == Duration::zero() && !given.contains("drop"))
    return invalid(format("expected {}", effects));
  if (given.contains("delay") && given.contains("hold"))
    return invalid("expected delay or hold, found both");
  if (given.contains("error") && given.contains("drop"))
    return invalid("a dropped response carries no error: expected error or drop, found both");
  if (!given.contains("count") && !given.contains("share") && !given.contains("for"))
    fault.count = 1;
  return fault;
}

}  // namespace
}  // namespace request_fault_text

Result<ApiKey> parse_client_api(std::string_view name) {
  if (name.empty() || name.find('=') != std::string_view::npos)
    return request_fault_text::expected("the name of an API first, such as Produce", name);
  for (const auto& api : adapter_apis) {
    if (lower_case(api.name) == lower_case(name))
      return request_fault_text::invalid(format("request faults do not support {}", api.name));
  }
  std::vector<std::string> names;
  for (const auto& api : api_ranges) {
    if (api.advertised) names.emplace_back(name_of(api.key));
    if (lower_case(name_of(api.key)) != lower_case(name)) continue;
    if (api.advertised) return api.key;
    return request_fault_text::invalid(
        format("only brokers send {}; use a network fault between them", name_of(api.key)));
  }
  return request_fault_text::invalid(
      format("the brokers serve no API \"{}\"{}", name, suggestion(name, names, names.size())));
}

Result<RequestFault> parse_request_fault(std::string_view text,
                                         const std::vector<std::string>& brokers) {
  if (brokers.empty()) return request_fault_text::invalid("this scenario has no brokers");
  return request_fault_text::read(text, brokers);
}

std::string request_fault_problem(std::string_view action, std::string_view argument,
                                  const std::vector<std::string>& brokers) {
  if (action == fail_requests_action) {
    if (const auto fault = parse_request_fault(argument, brokers); !fault)
      return fault.error().message;
  } else if (action == clear_request_faults_action && !argument.empty()) {
    if (const auto api = parse_client_api(argument); !api) return api.error().message;
  }
  return {};
}

}  // namespace logquake::kafka
