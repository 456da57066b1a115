// test.sarif, which code scanning shows at the user's lines. Source: OASIS, SARIF 2.1.0.
#include <algorithm>

#include "app/service_test/result.h"
#include "harness/document/json_fields.h"
#include "harness/document/patterns.h"
#include "reports/deviation.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

std::string uri_of(const std::string& path) {
  std::string uri = path.starts_with('/') ? "file://" : "";
  for (const char byte : path) {
    const bool is_plain = config::has_match(std::string(1, byte), "[A-Za-z0-9/._~-]");
    uri += is_plain ? std::string(1, byte) : format("%{:02X}", static_cast<unsigned char>(byte));
  }
  return uri;
}

/// GitHub's code scanning requires all three texts.
OrderedJson rule_for(const std::string& id, const std::string& name) {
  OrderedJson rule{{"id", id}};
  rule["shortDescription"]["text"] = "Delivery bug: " + name;
  rule["fullDescription"]["text"] = format(
      "Under an injected fault or a race, an input of the service ends otherwise than without "
      "one: {}.",
      name);
  rule["help"]["text"] =
      "The message names the fault and the fix. test.html shows the run, and `logquake test "
      "--accept N` accepts an outcome that is intended.";
  return rule;
}

OrderedJson location_in(const SourceLine& source) {
  OrderedJson location;
  location["physicalLocation"]["artifactLocation"]["uri"] = uri_of(source.file);
  location["physicalLocation"]["region"]["startLine"] = source.line;
  return location;
}

}  // namespace

std::string sarif_of(const TestResult& result) {
  auto rules = OrderedJson::array();
  auto results = OrderedJson::array();
  std::vector<std::string> ids;
  for (const auto& each : result.findings) {
    const auto name =
        each.checker == report::effects_checker ? std::string(name_of(each.harm)) : each.checker;
    const auto id = config::replaced(name, " ", "-");
    if (!contains(ids, id)) {
      ids.push_back(id);
      rules.push_back(rule_for(id, name));
    }
    const auto text = format("{}: {}: {}.{}", title_of(each), each.fault, each.state,
                             each.cure.empty() ? "" : format(" Fix: {}.", each.cure));
    // Code scanning refuses a result without a location.
    const auto source = each.source.file.empty() ? SourceLine{result.scenario, 1} : each.source;
    results.push_back({{"ruleId", id},
                       {"level", "error"},
                       {"message", {{"text", text}}},
                       {"locations", OrderedJson::array({location_in(source)})}});
  }
  OrderedJson run;
  run["tool"]["driver"] = {{"name", "logquake"}, {"version", result.logquake}, {"rules", rules}};
  // Otherwise an unknown verdict would look like one without findings.
  const bool is_decided =
      result.verdict == report::Verdict::passed || result.verdict == report::Verdict::violated;
  run["invocations"][0]["executionSuccessful"] = is_decided;
  run["results"] = results;
  return printed_json(OrderedJson{{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"},
                                  {"version", "2.1.0"},
                                  {"runs", OrderedJson::array({run})}},
                      2) +
         "\n";
}

}  // namespace logquake::scenario::service_test
