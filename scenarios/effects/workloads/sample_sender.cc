#include "scenarios/effects/workloads/sample_sender.h"

#include <algorithm>
#include <utility>

#include "harness/document/patterns.h"
#include "models/connect/registry/schema_registry.h"
#include "scenarios/common/nodes.h"
#include "scenarios/effects/plan/handed_values.h"
#include "scenarios/effects/workloads/command_environment.h"
#include "scenarios/kafka/workloads/avro_values.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/simulation.h"

namespace logquake::scenario::effects {
namespace {

constexpr std::size_t longest_response = 2000;

/// Some services answer 200 with {"success": false}.
bool is_acknowledgement(const ReceivedResponse& response) {
  if (response.status / 100 != 2 && response.status != 302 && response.status != 303) return false;
  Fields fields;
  add_fields("", response.body.substr(0, 4096), fields);
  return std::ranges::none_of(fields, [](const auto& field) {
    return config::has_match(
        field.first + "=" + field.second,
        R"((?i)^(\.(success|ok)=false|\.error=(?!null|false|0|$)|(\.(status|result|message))?="?(error|fail)))");
  });
}

Sample request_to(const std::string& listener) {
  const auto colon = listener.find(':');
  return {.method = "GET",
          .host = listener.substr(0, colon),
          .port = parse_number<std::uint16_t>(listener.substr(colon + 1)).value_or(0)};
}

}  // namespace

SampleSender::SampleSender(sim::Node& node, const ClientContext& context)
    : node_(node),
      context_(context),
      commands_(node),
      hands_values_on_(std::ranges::any_of(context.plan.inputs, [](const Input& each) {
        return each.sample.is_command() || !each.sample.values.empty() || !each.preparation.empty();
      })) {}

Delivery SampleSender::send(Sample sample, int number, const Fields& values, Purpose purpose) {
  node_.set_cause({});
  if (sample.is_command()) return run_command(sample, number, values, purpose);
  std::string missing;
  const auto fill = [&](std::string& text) {
    for (const auto& name : value_names_in(text)) {
      if (values.contains(name)) continue;
      const bool is_token = !token_.empty() && config::has_match(name, "(?i)token|jwt");
      if (is_token && hands_values_on_) text = config::replaced(text, "${" + name + "}", "{token}");
      if (!is_token) missing = name;
    }
    text =
        config::replaced(config::replaced(text, "{marker}", marker_of(number)), "{token}", token_);
    text = with_values(for_round(text, number), values);
  };
  for (auto* text : {&sample.path, &sample.key, &sample.body}) fill(*text);
  for (auto& [name, value] : sample.headers) fill(value);
  // In a plan that hands nothing on, ${NAME} is an ordinary text.
  if (!missing.empty() && hands_values_on_)
    return {.response = format("nothing before it has handed on {0}; a command does that by "
                               "printing the line {0}=VALUE",
                               missing)};
  if (!sample.is_request()) return send_record(sample, purpose);
  // A Location header that was handed on is a whole URL, or a path.
  if (hands_values_on_)
    sample.path = config::replaced(
        sample.path.substr(config::captured(sample.path, "^(/https?://[^/]*|/)(?=/)").size()), " ",
        "%20");
  return send_request(sample, purpose);
}

const ProgramPlan& SampleSender::program_called(const std::string& name) const {
  return *std::ranges::find(context_.programs, name, &ProgramPlan::name);
}

// After a restart the kernel may assign another port. Zero if the listener is not open.
std::uint16_t SampleSender::port_on(const std::string& machine, const Sample& request) const {
  if (request.port != 0 && !is_assigned_port(request.port)) return request.port;
  const auto open = open_ports_of(node_.simulation(), machine);
  std::vector<std::uint16_t> assigned;
  std::ranges::copy_if(open, std::back_inserter(assigned), is_assigned_port);
  // Older effects files have the number that the port had when they were learnt.
  if (request.port != 0) return assigned.size() == 1 ? assigned.front() : request.port;
  return request.listener <= std::ssize(assigned)
             ? assigned[static_cast<std::size_t>(request.listener) - 1]
             : 0;
}

bool SampleSender::is_served(const Sample& sample) const {
  if (!sample.is_request())
    return std::ranges::all_of(sample.listeners,
                               [this](const auto& each) { return is_served(request_to(each)); });
  const auto& ports = context_.observation.programs.at(sample.host).ports;
  return std::ranges::any_of(program_called(sample.host).machines, [&](const auto& machine) {
    return contains(ports, port_on(machine, sample));
  });
}

Result<ReceivedResponse> SampleSender::call(const Sample& sample) {
  const auto& machines = program_called(sample.host).machines;
  // Frameworks in development mode refuse any other Host.
  HttpWorkload request{{},          "localhost",    {}, sample.port, sample.method, sample.path,
                       sample.body, sample.headers, 30s};
  if (!token_.empty()) request.headers.try_emplace("authorization", "Bearer " + token_);
  std::vector<std::string> cookies;
  for (const auto& [name, cookie] : cookies_) cookies.push_back(cookie);
  if (!cookies.empty()) request.headers["cookie"] = joined(cookies, "; ");
  for (auto left = machines.size(); left > 0; --left) {
    const auto& machine = machines[turn_++ % machines.size()];
    request.port = port_on(machine, sample);
    if (request.port == 0) continue;
    if (auto connection = node_.connect({machine, request.port}, 1s))
      return exchange_http(node_, *connection, request, 1);
  }
  return Error{ErrorCode::connection_refused,
               request.port == 0 ? format("{} does not listen", sample.host)
                                 : format("cannot connect to port {}", request.port)};
}

void SampleSender::remember_login(const ReceivedResponse& response) {
  for (const auto& cookie : response.cookies) cookies_[cookie.substr(0, cookie.find('='))] = cookie;
  Fields fields;
  add_fields("", response.body, fields);
  for (const auto& [name, value] : fields) {
    if (config::has_match(name, R"((?i)\.((access|auth|jwt|id)?_?token|jwt|access)$)") ||
        (name.empty() && value.starts_with("eyJ")))
      token_ = config::replaced(value, "Bearer ", "");
  }
}

Delivery SampleSender::send_request(const Sample& sample, Purpose purpose) {
  auto response = call(sample);
  if (response && (response->status == 307 || response->status == 308) &&
      sample.path.find('?') == std::string::npos) {
    auto other = sample;  // frameworks redirect between /orders and /orders/
    other.path = sample.path.ends_with('/') ? sample.path.substr(0, sample.path.size() - 1)
                                            : sample.path + "/";
    response = call(other);
  }
  Delivery delivery{
      response && is_acknowledgement(*response), response ? response->status : 0,
      response ? response->body.substr(0, longest_response) : response.error().message};
  if (purpose == Purpose::setup && delivery.is_acknowledged) remember_login(*response);
  // The body of a login has a password.
  node_.record(HttpAnswered{sample.host, sample.title(),
                            purpose == Purpose::setup ? "" : sample.body, delivery.status,
                            response ? "" : delivery.response});
  if (!delivery.is_acknowledged || purpose >= Purpose::input) return delivery;
  for (const auto& [name, source] : sample.values) {
    if (auto value = value_in_answer(source, response->body, response->headers)) {
      delivery.values[name] = *std::move(value);
    } else if (purpose == Purpose::preparation) {
      return {.response = format("its answer has no {}: {}", source, delivery.response)};
    }
  }
  return delivery;
}

Result<Bytes> SampleSender::avro_bytes(const Sample& sample) {
  constexpr std::ptrdiff_t framing = 5;  // a zero, and the schema's id
  const auto schema = connect::parse_avro_schema(connect::json_or_null(sample.avro_schema)).value();
  if (sample.uses_registry) {
    const auto id =
        connect::registry_access(node_).add(sample.topic + "-value", sample.avro_schema);
    if (!id) return Error{ErrorCode::invalid_argument, id.error().message};
    return avro_value(sample.body, *schema, *id);
  }
  const auto framed = avro_value(sample.body, *schema, 0);
  if (!framed) return framed.error();
  return Bytes(framed->begin() + framing, framed->end());
}

// Preferably one that another copy of the consumer reads.
std::int32_t SampleSender::partition_beside_first(const std::string& topic) const {
  const auto& fetchers = context_.observation.fetchers;
  const auto first = value_in(fetchers, topic + "-0");
  std::int32_t number = 0;
  while (fetchers.contains(format("{}-{}", topic, number + 1))) {
    if (fetchers.at(format("{}-{}", topic, ++number)) != first) break;
  }
  return number;
}

Delivery SampleSender::send_record(const Sample& sample, Purpose purpose) {
  kafka::ProducerRecord record{.topic = sample.topic, .value = to_bytes(sample.body)};
  // One partition keeps updates in order, and puts the later inputs behind one that blocks.
  if (sample.key.empty() || context_.plan.every > 1s) record.partition = 0;
  if (purpose == Purpose::second_input) record.partition = partition_beside_first(sample.topic);
  if (!sample.key.empty()) record.key = to_bytes(sample.key);
  for (const auto& [name, value] : sample.headers)
    record.headers.push_back({name, to_bytes(value)});
  if (!sample.avro_schema.empty()) {
    auto encoded = avro_bytes(sample);
    if (!encoded) return {.response = encoded.error().message};
    record.value = *std::move(encoded);
  }
  if (!producer_) {
    auto made = kafka::Producer::create(node_, {{"bootstrap.servers", context_.bootstrap_servers},
                                                {"acks", "all"},
                                                {"enable.idempotence", "true"}});
    LOGQUAKE_CHECK(made.ok(), "a scenario with records as inputs has brokers");
    producer_.emplace(std::move(*made));
  }
  const auto stored = producer_->send(std::move(record)).wait();
  return {.is_acknowledged = stored.ok(), .response = stored ? "" : to_string(stored.error())};
}

Delivery SampleSender::run_command(const Sample& sample, int number, const Fields& values,
                                   Purpose purpose) {
  if (!traffic_) {
    traffic_ = std::make_shared<Traffic>();
    node_.simulation().trace().subscribe([traffic = traffic_](const sim::TraceEvent& event) {
      if (const auto* call = event.as<CallAnswered>(); call && call->caller == test_client_node)
        traffic->status = call->status;
      const auto* produce = event.as<traffic::ProduceSent>();
      if (produce != nullptr && event.node_name == test_client_node && traffic->topic.empty())
        traffic->topic = produce->partition.topic;
    });
  }
  *traffic_ = {};
  std::map<std::string, std::vector<std::uint16_t>> ports;
  for (const auto& listener : sample.listeners) {
    const auto request = request_to(listener);
    ports[request.host].push_back(port_on(program_called(request.host).machines.front(), request));
  }
  auto plan = command_plan(context_.programs, ports);
  plan.command = {"sh", "-c", sample.command};
  plan.directory = context_.plan.directory;
  for (const auto* each : {&context_.variables, &values}) {
    for (const auto& [name, value] : *each) plan.environment[name] = value;
  }
  plan.environment["MARKER"] = marker_of(number);
  // Chosen: twice a request's timeout, and time for a script that waits for its servers.
  const auto outcome = commands_.run(std::move(plan), purpose >= Purpose::input ? 1min : 5min);
  // curl exits with 0 after any response, unless it has --fail. An error is still no acknowledgement.
  const bool has_failed = !outcome.failure.empty() || traffic_->status >= 500;
  return {!has_failed, traffic_->status,
          outcome.failure.empty() ? outcome.output.substr(0, longest_response) : outcome.failure,
          printed_values(outcome.output), traffic_->topic};
}

}  // namespace logquake::scenario::effects
