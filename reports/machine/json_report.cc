#include "reports/machine/json_report.h"

#include <nlohmann/json.hpp>
#include <set>

#include "reports/account_text.h"
#include "reports/judge/causes.h"
#include "reports/judge/harm_explanation.h"
#include "reports/locales/phrase_json.h"
#include "reports/machine/schema.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/report_phrases.h"
#include "sim/base/ascii.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

using Json = nlohmann::ordered_json;

Json ids(const std::vector<sim::EventId>& facts) {
  Json out = Json::array();
  for (const auto id : facts) out.push_back(id.value());
  return out;
}

std::int64_t nanoseconds(Instant at) { return at.time_since_epoch().count(); }

Json faults_of(const RunReport& report) {
  Json out = Json::array();
  for (const auto& fault : report.faults) {
    out.push_back({{"sentence", fault.sentence},
                   {"when", fault.when},
                   {"at_ns", nanoseconds(fault.at)},
                   {"node", fault.node},
                   {"fact", fault.fact.value()}});
    if (fault.trigger != StruckFault::Trigger::untold)
      out.back()["trigger"] = name_of(fault.trigger);
    if (!fault.where.empty()) out.back()["where"] = fault.where;
  }
  return out;
}

Json promises_of(const RunReport& report) {
  Json out = Json::array();
  for (const auto& promise : report.promises) {
    out.push_back(
        {{"checker", promise.checker}, {"clause", promise.clause}, {"summary", promise.summary}});
  }
  return out;
}

Json anomaly_as_json(const Anomaly& anomaly) {
  Json out = {{"checker", anomaly.checker},
              {"clause", anomaly.clause},
              {"message", anomaly.message},
              {"count", anomaly.count},
              {"facts", ids(anomaly.facts)}};
  if (!anomaly.harm) return out;
  out.update({{"harm", name_of(*anomaly.harm)},
              {"excuse", anomaly.excuse},
              {"allowed_by", anomaly.allowed_by},
              {"scopes", anomaly.scopes},
              {"internal", anomaly.is_internal}});
  if (!anomaly.unit.empty()) out["unit"] = anomaly.unit;
  if (!anomaly.item.empty()) out["item"] = anomaly.item;
  if (!anomaly.entry.empty()) out["entry"] = anomaly.entry;
  if (!anomaly.why.empty()) out["why"] = anomaly.why;
  return out;
}

Json violations_of(const RunReport& report) {
  Json out = Json::array();
  for (const auto& violation : report.violations) {
    out.push_back({{"checker", violation.checker},
                   {"clause", violation.clause},
                   {"message", violation.message},
                   {"at_ns", nanoseconds(violation.at)},
                   {"facts", ids(violation.facts)}});
    if (!violation.detail.empty()) out.back()["detail"] = violation.detail;
    if (violation.allow) out.back()["allow"] = *violation.allow;
    if (violation.forbidden) out.back()["forbidden"] = anomaly_as_json(*violation.forbidden);
  }
  return out;
}

Json anomalies_of(const RunReport& report) {
  Json out = Json::array();
  for (const auto& anomaly : report.anomalies) out.push_back(anomaly_as_json(anomaly));
  return out;
}

Json flows_of(const RunReport& report) {
  Json out = Json::array();
  for (const auto& flow : report.flows) {
    Json causes = Json::array();
    for (const auto& cause : flow.causes) {
      causes.push_back({{"harm", name_of(cause.harm)},
                        {"count", cause.count},
                        {"allowed_by", cause.allowed_by},
                        {"cause", cause.entry},
                        {"why", cause.why},
                        {"upstream", cause.is_upstream},
                        {"facts", ids(cause.facts)}});
    }
    out.push_back({{"kind", name_of(flow.kind)},
                   {"from", flow.from},
                   {"to", flow.to},
                   {"unit", flow.unit},
                   {"scopes", flow.scopes},
                   {"total", flow.total},
                   {"delivered", flow.delivered},
                   {"duplicated", flow.duplicated},
                   {"lost", flow.lost},
                   {"stale", flow.stale},
                   {"pending", flow.pending},
                   {"removed", flow.removed},
                   {"causes", causes},
                   {"not_checked", flow.not_checked}});
    if (!flow.not_compared.empty()) out.back()["not_compared"] = flow.not_compared;
  }
  return out;
}

Json harms_of(const RunReport& report) {
  Json out = Json::array();
  for (const auto& total : outcome_of(report)) {
    out.push_back({{"harm", name_of(total.harm)},
                   {"counts", total.counts},
                   {"allowed_by", total.allowed_by}});
    if (total.by_program > 0) out.back()["by_program"] = total.by_program;
  }
  return out;
}

Json link_as_json(const LinkStatus& link) {
  return {{"link", link.link},
          {"state", name_of(link.state)},
          {"error", link.error},
          {"since_ns", nanoseconds(link.since)},
          {"allowed_by", link.allowed_by},
          {"dead", link.is_dead}};
}

Json nodes_of(const RunReport& report) {
  Json out = Json::array();
  for (const auto& node : report.nodes) out.push_back({{"name", node.name}, {"group", node.group}});
  return out;
}

Json report_json(const RunReport& report) {
  Json out = {{"schema_version", result_schema_version},
              {"logquake", report.version},
              {"verdict", name_of(report.verdict)},
              {"headline", headline_of(report)},
              {"harms", harms_of(report)},
              {"scenario", report.scenario},
              {"about", report.about},
              {"seed", report.seed},
              {"strategy", report.strategy},
              {"defects", report.defects},
              {"settings", report.settings},
              {"name", report.name},
              {"content_hash", report.content_hash},
              {"fingerprint", hex(report.fingerprint)},
              {"stop", report.stop},
              {"doubts", report.doubts},
              {"events", report.events},
              {"facts", report.facts_stated},
              {"simulated_ns", report.simulated.count()},
              {"wall_ns", report.wall.count()},
              {"counts", Json(report.counts)},
              {"flows", flows_of(report)},
              {"refusals", report.refusals},
              {"nodes", nodes_of(report)},
              {"faults", faults_of(report)},
              {"promises", promises_of(report)},
              {"violations", violations_of(report)},
              {"anomalies", anomalies_of(report)},
              {"pending", report.pending},
              {"reproduce", report.replay_command}};
  if (const auto& [files, guessed, left_out, notices] = report.covers; !files.empty()) {
    out["covers"] = {{"files", files}, {"guessed", guessed}, {"left_out", left_out}};
    if (!notices.empty()) out["covers"]["notices"] = notices;
  }
  if (report.attacks_first_start) out["first_start"] = true;
  for (const auto kind : report.doubt_kinds) out["doubt_kinds"].push_back(name_of(kind));
  for (const auto& link : report.links) out["links"].push_back(link_as_json(link));
  for (const auto& cause : diagnoses_of(report))
    out["causes"].push_back(parsed_json<Json>(to_json(DescribedView(cause))));
  for (const auto& each : explanations_of(report))
    out["explanations"].push_back(parsed_json<Json>(to_json(DescribedView(each))));
  if (report.account) out["account"] = parsed_json<Json>(to_json(DescribedView(*report.account)));
  if (!report.pipeline.parts.empty())
    out["pipeline"] = parsed_json<Json>(to_json(DescribedView(report.pipeline)));
  for (const auto& program : report.programs)
    out["programs"].push_back(parsed_json<Json>(to_json(DescribedView(program))));
  if (const auto& then = report.changed_from) {
    auto& change = out["changed_from"];
    if (then->verdict) change["verdict"] = name_of(*then->verdict);
    if (then->fingerprint) change["fingerprint"] = hex(*then->fingerprint);
    change["other_scenario"] = then->has_other_scenario;
    change["message"] = change_text(report);
  }
  return out;
}

}  // namespace

std::string json_report(const RunReport& report) {
  return printed_json(report_json(report), 2) + "\n";
}

std::string stored_json_report(const RunReport& report) {
  auto out = report_json(report);
  std::set<std::string_view> stored;
  for_each_phrase(report, [&](const Phrase& phrase) {
    if (!phrase.pattern().empty() && stored.insert(phrase).second)
      out["phrases"].push_back(phrase_json(phrase));
  });
  for (const auto& series : account_of(report).series)
    out["series"].push_back(parsed_json<Json>(to_json(DescribedView(series))));
  return printed_json(out, 2) + "\n";
}

std::string trace_line(const sim::RecordedFact& fact) {
  const auto quoted = [](std::string_view text) { return json_quoted(readable(text)); };
  std::string out =
      format(R"({{"id":{},"cause":{},"at_ns":{},"node":{},"kind":{},"level":{},"sentence":{})",
             fact.id, fact.cause, nanoseconds(fact.at), quoted(fact.node), quoted(fact.kind),
             quoted(sim::name_of(fact.level)), quoted(fact.sentence));
  if (!fact.subject.empty()) out += format(R"(,"subject":{})", quoted(fact.subject));
  if (!fact.state.empty()) out += format(R"(,"state":{})", quoted(fact.state));
  // The fields are one object of JSON already; only bytes that are no UTF-8 have to go.
  out += format(R"(,"fields":{}}})", fact.fields_json.empty() ? "{}" : readable(fact.fields_json));
  return out;
}

std::string message_line(const sim::RecordedMessage& message) {
  const auto quoted = [](std::string_view text) { return json_quoted(readable(text)); };
  auto out =
      format(R"({{"id":{},"sent_ns":{},"at_ns":{},"from":{},"to":{},"name":{},"text":{})",
             message.id, nanoseconds(message.sent), nanoseconds(message.at), quoted(message.from),
             quoted(message.to), quoted(message.name), quoted(message.text));
  if (message.answers != sim::EventId()) out += format(R"(,"answers":{})", message.answers);
  return out + format(R"(,"fate":{},"connection":{}}})", quoted(name_of(message.fate)),
                      message.connection);
}

void write_messages(std::ostream& out, const RunReport& report) {
  for (const auto& message : report.messages) out << message_line(message) << '\n';
}

void write_trace(std::ostream& out, const RunReport& report) {
  for (const auto& fact : report.facts) out << trace_line(fact) << '\n';
}

}  // namespace logquake::report
