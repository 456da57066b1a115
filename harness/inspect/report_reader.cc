#include "harness/inspect/report_reader.h"

#include <array>
#include <charconv>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "harness/document/json_fields.h"
#include "harness/document/whole_json.h"
#include "reports/account.h"
#include "reports/locales/phrase_json.h"
#include "reports/machine/schema.h"
#include "reports/report_phrases.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

using Json = nlohmann::json;

constexpr std::array<report::Verdict, 5> verdicts{
    report::Verdict::passed, report::Verdict::violated, report::Verdict::crashed,
    report::Verdict::unknown, report::Verdict::nondeterministic};
constexpr std::array<sim::Level, 5> levels{sim::Level::trace, sim::Level::debug, sim::Level::info,
                                           sim::Level::warn, sim::Level::error};

constexpr std::array<sim::MessageFate, 5> fates{
    sim::MessageFate::arrived, sim::MessageFate::arrived_late, sim::MessageFate::unexpected,
    sim::MessageFate::lost, sim::MessageFate::under_way};

template <class T, std::size_t N>
T named(const std::array<T, N>& all, const std::string& name) {
  for (const auto value : all) {
    if (name_of(value) == name) return value;
  }
  throw std::out_of_range(format("unknown name \"{}\"", name));
}

constexpr auto triggers = every(report::StruckFault::Trigger());

Phrase phrase(const Json& value) { return value.get<std::string>(); }

std::vector<Phrase> phrases_at(const Json& json, const char* key) {
  return verbatim(json.value(key, std::vector<std::string>()));
}

Instant instant(const Json& value) { return Instant(Duration(value.get<std::int64_t>())); }

std::vector<sim::EventId> ids(const Json& value) {
  std::vector<sim::EventId> ids;
  for (const auto& id : value) ids.emplace_back(id.get<std::int64_t>());
  return ids;
}

report::Flow read_flow(const Json& json) {
  report::Flow flow{*stored_enum<report::PipelineStage>(json.at("kind").get<std::string>()),
                    phrase(json.at("from")),
                    phrase(json.at("to")),
                    json.at("unit"),
                    json.at("scopes"),
                    json.at("total"),
                    json.at("delivered"),
                    json.at("duplicated"),
                    json.at("lost"),
                    json.at("stale"),
                    json.at("pending"),
                    json.at("removed"),
                    {},
                    phrase(json.at("not_checked"))};
  for (const auto& cause : json.at("causes")) {
    flow.causes.push_back({named(every(report::Harm()), cause.at("harm")), cause.at("count"),
                           phrase(cause.at("allowed_by")), phrase(cause.at("why")),
                           cause.at("upstream"), ids(cause.at("facts")), cause.value("cause", "")});
  }
  flow.not_compared = json.value("not_compared", flow.not_compared);
  return flow;
}

report::Anomaly read_anomaly(const Json& json) {
  report::Anomaly read{json.at("checker"), json.at("clause"), phrase(json.at("message")),
                       json.at("count").get<std::int64_t>(), ids(json.at("facts"))};
  if (!json.contains("harm")) return read;
  read.harm = named(every(report::Harm()), json.at("harm"));
  json.at("excuse").get_to(read.excuse);
  read.allowed_by = phrase(json.at("allowed_by"));
  json.at("scopes").get_to(read.scopes);
  json.at("internal").get_to(read.is_internal);
  read.unit = json.value("unit", read.unit);
  read.item = json.value("item", read.item);
  read.entry = json.value("entry", read.entry);
  read.why = json.value("why", std::string());
  return read;
}

void read_lists(const Json& json, report::RunReport& report) {
  for (const auto& node : json.at("nodes"))
    report.nodes.push_back({node.at("name"), node.at("group")});
  for (const auto& fault : json.at("faults")) {
    report.faults.push_back({phrase(fault.at("sentence")), phrase(fault.at("when")),
                             instant(fault.at("at_ns")), fault.at("node"),
                             sim::EventId(fault.at("fact").get<std::int64_t>())});
    auto& read = report.faults.back();
    if (fault.contains("trigger")) read.trigger = named(triggers, fault.at("trigger"));
    read.where = fault.value("where", read.where);
  }
  for (const auto& promise : json.at("promises")) {
    report.promises.push_back(
        {promise.at("checker"), promise.at("clause"), phrase(promise.at("summary"))});
  }
  for (const auto& violation : json.at("violations")) {
    report.violations.push_back({violation.at("checker"), violation.at("clause"),
                                 phrase(violation.at("message")), instant(violation.at("at_ns")),
                                 ids(violation.at("facts")),
                                 violation.value("detail", std::string())});
    if (violation.contains("allow")) report.violations.back().allow = violation.at("allow");
    if (violation.contains("forbidden"))
      report.violations.back().forbidden = read_anomaly(violation.at("forbidden"));
  }
  for (const auto& anomaly : json.at("anomalies"))
    report.anomalies.push_back(read_anomaly(anomaly));
  for (const auto& each : json.value("explanations", Json::array()))
    report.actions.emplace(named(every(report::HarmKind()), each.at("harm")),
                           each.at("action").get<std::string>());
  report.pending = phrases_at(json, "pending");
  for (const auto& flow : json.value("flows", Json::array()))
    report.flows.push_back(read_flow(flow));
  for (const auto& kind : json.value("doubt_kinds", Json::array()))
    report.doubt_kinds.push_back(named(every(report::DoubtKind()), kind));
  for (const auto& link : json.value("links", Json::array()))
    report.links.push_back({.link = phrase(link.at("link")),
                            .state = named(every(report::LinkState()), link.at("state")),
                            .error = phrase(link.at("error")),
                            .since = instant(link.at("since_ns")),
                            .allowed_by = phrase(link.at("allowed_by")),
                            .is_dead = link.at("dead")});
  for (const auto& each : json.value("causes", Json::array())) {
    auto cause = from_json_line<report::Diagnosis>(printed_json(each));
    if (cause.evidence != report::CauseEvidence::traced && !cause.cause.empty())
      report.experiments.push_back(std::move(cause));
  }
  if (json.contains("pipeline"))
    report.pipeline = from_json_line<report::PipelineView>(printed_json(json.at("pipeline")));
  for (const auto& program : json.value("programs", Json::array()))
    report.programs.push_back(from_json_line<report::SeenProgram>(printed_json(program)));
  if (const auto covers = json.find("covers"); covers != json.end())
    report.covers = {covers->at("files"), covers->at("guessed"), covers->at("left_out"),
                     covers->value("notices", std::vector<std::string>())};
  report.attacks_first_start = json.value("first_start", false);
  report.refusals = phrases_at(json, "refusals");
  if (const auto change = json.find("changed_from"); change != json.end()) {
    report::Recording then{.has_other_scenario = change->value("other_scenario", false)};
    if (change->contains("verdict")) then.verdict = named(verdicts, change->at("verdict"));
    if (change->contains("fingerprint"))
      then.fingerprint = std::stoull(change->at("fingerprint").get<std::string>(), nullptr, 16);
    report.changed_from = then;
  }
}

void read_account(const Json& json, report::RunReport& report) {
  if (!json.contains("account")) return;
  auto account = from_json_line<report::Account>(printed_json(json.at("account")));
  for (const auto& each : json.value("series", Json::array())) {
    const auto& series =
        account.series.emplace_back(from_json_line<report::Series>(printed_json(each)));
    if (series.values.size() != series.at_ms.size() || !std::ranges::is_sorted(series.at_ms))
      throw std::out_of_range("series: expected one value for each of its ascending times");
  }
  report.account = std::make_shared<const report::Account>(std::move(account));
}

/// Gives each message its template. Results of 0.6.0 and earlier have only the English texts.
void read_phrases(const Json& json, report::RunReport& report) {
  std::set<Phrase> phrases;
  for (const auto& each : json.value("phrases", Json::array()))
    phrases.insert(report::phrase_of_json(each));
  report::change_phrases(report, [&phrases](Phrase& phrase) {
    if (const auto found = phrases.find(phrase); found != phrases.end()) phrase = *found;
  });
}

report::RunReport read_report(const Json& json) {
  report::RunReport report;
  if (json.at("schema_version").get<int>() != report::result_schema_version) {
    throw std::out_of_range("written by another version");
  }
  json.at("logquake").get_to(report.version);
  report.verdict = named(verdicts, json.at("verdict").get<std::string>());
  json.at("scenario").get_to(report.scenario);
  json.at("about").get_to(report.about);
  json.at("seed").get_to(report.seed);
  json.at("strategy").get_to(report.strategy);
  json.at("defects").get_to(report.defects);
  if (json.contains("settings")) json.at("settings").get_to(report.settings);
  json.at("name").get_to(report.name);
  json.at("content_hash").get_to(report.content_hash);
  report.stop = phrase(json.at("stop"));
  report.doubts = phrases_at(json, "doubts");
  const auto fingerprint = json.at("fingerprint").get<std::string>();
  const auto* end = fingerprint.data() + fingerprint.size();
  if (std::from_chars(fingerprint.data(), end, report.fingerprint, 16).ptr != end ||
      fingerprint.size() != 16) {
    throw std::out_of_range("fingerprint: expected 16 hex digits");
  }
  json.at("events").get_to(report.events);
  json.at("facts").get_to(report.facts_stated);
  report.simulated = Duration(json.at("simulated_ns").get<std::int64_t>());
  report.wall = Duration(json.at("wall_ns").get<std::int64_t>());
  json.at("counts").get_to(report.counts);
  read_lists(json, report);
  read_account(json, report);
  read_phrases(json, report);
  json.at("reproduce").get_to(report.replay_command);
  return report;
}

void add_field(std::string_view name, const nlohmann::ordered_json& value, std::string& line) {
  if (!line.empty() && line.back() != '(' && line.back() != '[') line += ' ';
  if (!name.empty()) line += format("{}=", name);
  if (value.is_object()) {
    line += '(';
    for (const auto& [key, each] : value.items()) add_field(key, each, line);
    line += ')';
  } else if (value.is_array()) {
    line += '[';
    for (const auto& each : value) add_field({}, each, line);
    line += ']';
  } else if (value.is_null()) {
    line += '-';
  } else {
    line += value.is_string() ? value.get<std::string>() : printed_json(value);
  }
}

/// The fields as to_line() had them.
std::string line_of(const nlohmann::ordered_json& fields) {
  std::string line;
  for (const auto& [key, value] : fields.items()) add_field(key, value, line);
  return line;
}

/// Nothing for an event of the kernel.
std::optional<sim::RecordedFact> read_fact(std::string_view line) {
  // Ordered, so that the fields come back in the order of their description.
  const auto json = parsed_json<nlohmann::ordered_json>(line);
  if (json.contains("event")) return std::nullopt;
  for (const auto* key : {"id", "cause", "at_ns"}) expect_whole_numbers(json.at(key));
  sim::RecordedFact fact;
  fact.id = sim::EventId(json.at("id").get<std::int64_t>());
  fact.cause = sim::EventId(json.at("cause").get<std::int64_t>());
  fact.at = Instant(Duration(json.at("at_ns").get<std::int64_t>()));
  fact.node = json.at("node").get<std::string>();
  fact.kind = json.at("kind").get<std::string>();
  fact.level = named(levels, json.at("level").get<std::string>());
  fact.sentence = json.at("sentence").get<std::string>();
  fact.subject = json.value("subject", std::string());
  fact.state = json.value("state", std::string());
  fact.fields_json = printed_json(json.at("fields"));
  fact.fields_line = line_of(json.at("fields"));
  return fact;
}

sim::RecordedMessage read_message(std::string_view line) {
  const auto json = parsed_json<Json>(line);
  for (const auto* key : {"id", "sent_ns", "at_ns", "connection"})
    expect_whole_numbers(json.at(key));
  return {.id = sim::EventId(json.at("id").get<std::int64_t>()),
          .sent = instant(json.at("sent_ns")),
          .at = instant(json.at("at_ns")),
          .from = json.at("from"),
          .to = json.at("to"),
          .name = json.at("name"),
          .text = json.at("text"),
          .answers = sim::EventId(json.value("answers", std::int64_t{0})),
          .fate = named(fates, json.at("fate").get<std::string>()),
          .connection = json.at("connection").get<std::uint64_t>()};
}

template <class Read>
Status for_each_line(std::string_view file, std::string_view lines, Read read) {
  int number = 0;
  try {
    while (!lines.empty()) {
      ++number;
      const auto end = std::min(lines.find('\n'), lines.size());
      if (end > 0) read(lines.substr(0, end));
      lines.remove_prefix(std::min(end + 1, lines.size()));
    }
  } catch (const std::exception& trouble) {
    return Error{ErrorCode::corrupt, format("{}:{}: {}", file, number, trouble.what())};
  }
  return {};
}

}  // namespace

Result<report::RunReport> parse_result(std::string_view json) {
  try {
    return read_report(parse_whole<Json>(json));
  } catch (const std::exception& trouble) {
    return Error{ErrorCode::corrupt, format("result.json: {}", trouble.what())};
  }
}

Status parse_trace(std::string_view lines, report::RunReport& report) {
  return for_each_line("trace.jsonl", lines, [&report](std::string_view line) {
    if (auto fact = read_fact(line)) report.facts.push_back(std::move(*fact));
  });
}

Status parse_messages(std::string_view lines, report::RunReport& report) {
  return for_each_line("messages.jsonl", lines, [&report](std::string_view line) {
    report.messages.push_back(read_message(line));
  });
}

}  // namespace logquake::scenario
