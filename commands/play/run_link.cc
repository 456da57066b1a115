#include "commands/play/run_link.h"

#include <zlib.h>

#include <algorithm>
#include <cctype>
#include <stdexcept>

#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/document/text_files.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/step.h"
#include "harness/scenario/stored_defaults.h"
#include "harness/steps/json_request.h"
#include "harness/steps/stepped_run.h"
#include "reports/html/deflate.h"
#include "sim/base/base64.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view link_mark = "#run=";

/// Returns the text after the mark, or nothing. Some chats escape the `#`.
std::optional<std::string_view> after_link_mark(std::string_view link) {
  for (const std::string_view mark : {link_mark, std::string_view("%23run=")}) {
    if (const auto at = link.find(mark); at != link.npos) return link.substr(at + mark.size());
  }
  return std::nullopt;
}

/// Skips line breaks, and stops at punctuation. zlib ignores what follows the end of its stream.
std::optional<Bytes> from_url_base64(std::string_view pasted) {
  std::string text;
  for (std::size_t at = 0; at < pasted.size(); ++at) {
    const char each = pasted[at];
    if (const auto escape = pasted.substr(at, 3);
        escape == "%20" || escape == "%0A" || escape == "%0D") {
      at += 2;
    } else if (each == '-' || each == '_') {
      text += each == '-' ? '+' : '/';
    } else if (std::isalnum(static_cast<unsigned char>(each)) != 0 || each == '+' || each == '/') {
      text += each;
    } else if (std::isspace(static_cast<unsigned char>(each)) == 0) {
      break;
    }
  }
  text.resize((text.size() + 3) / 4 * 4, 'A');
  return from_base64(text);
}

Checked<std::string> inflated_link(const Bytes& packed) {
  std::string json(largest_link_json, '\0');
  uLongf size = json.size();
  const int outcome = uncompress(reinterpret_cast<Bytef*>(json.data()), &size,
                                 reinterpret_cast<const Bytef*>(packed.data()), packed.size());
  if (outcome == Z_BUF_ERROR && size == json.size())
    return refused(Phrase("the link holds more than {} KB", largest_link_json >> 10));
  if (outcome != Z_OK) return refused(Phrase("the link is damaged or cut off: copy it again"));
  json.resize(size);
  return json;
}

/// The first key that would start a process or name a file.
std::string forbidden_key_in(const Value& document) {
  for (const auto key : {std::string_view("program"), std::string_view("effects"),
                         std::string_view("observed"), std::string_view("compose"), journal_key}) {
    if (document.find(key) != nullptr) return std::string(key);
  }
  const auto is_real = [](const Value& table) {
    const auto* runtime = table.find("runtime");
    return runtime != nullptr && runtime->text() != "model";
  };
  for (const auto& entry : document.entries()) {
    if (is_real(entry.value) || std::ranges::any_of(entry.value.elements(), is_real))
      return entry.key + ".runtime";
  }
  return {};
}

Checked<Scenario> scenario_in_memory(Value document, const Catalog& catalog) {
  Problems problems("scenario.toml");
  auto scenario = read_scenario(std::move(document), "scenario.toml", catalog, {}, problems);
  if (!scenario) return refused(problems.to_phrase());
  record_notices(*scenario, problems);
  return std::move(*scenario);
}

}  // namespace

bool is_run_link(std::string_view text) { return after_link_mark(text).has_value(); }

Checked<std::string> run_link(const SharedRun& run) {
  const auto json = printed_json(OrderedJson{{"version", run.version},
                                             {"defaults", current_defaults},
                                             {"toml", run.toml},
                                             {"set", run.sets},
                                             {"seed", run.seed},
                                             {"steps", run.steps},
                                             {"shown_ns", run.shown_ns},
                                             {"is_finished", run.is_finished}});
  auto text = to_base64(to_bytes(report::deflated(json)));
  std::erase(text, '=');
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  if (text.size() > longest_link || json.size() > largest_link_json ||
      run.steps.size() > most_link_steps)
    return refused(Phrase("this run is too large for a link: export its scenario instead"));
  return std::string(link_mark) + text;
}

Checked<SharedRun> parse_run_link(std::string_view link) {
  if (!is_run_link(link)) return refused(Phrase("expected a link with \"{}\"", link_mark));
  link = *after_link_mark(link);
  if (link.size() > longest_link)
    return refused(Phrase("the link is longer than {} KB", longest_link >> 10));
  const auto packed = from_url_base64(link);
  const auto json = inflated_link(packed.value_or(Bytes()));
  if (!json) return json.error();
  try {
    const JsonRequest fields(*json);
    SharedRun run{fields.text("version"),    fields.text("toml"),   fields.texts("set"),
                  fields.number("seed", 1),  fields.texts("steps"), fields.number("shown_ns", 0),
                  fields.flag("is_finished")};
    if (!fields.has("defaults"))
      run.toml.insert(0, format("{} = \"{}\"\n", defaults_key, former_defaults));
    if (run.steps.size() > most_link_steps)
      return refused(Phrase("the link has more than {} steps", most_link_steps));
    return run;
  } catch (const std::invalid_argument& refusal) {
    return refused(Phrase("the link is not one of the playground: {}", refusal.what()));
  }
}

Checked<Scenario> untrusted_scenario(const std::string& toml, const std::vector<std::string>& sets,
                                     const Catalog& catalog) {
  Problems problems("scenario.toml");
  auto document = parse_document(toml, problems);
  if (!document) return refused(report::Secrets({toml}).hide(problems.to_phrase()));
  for (const auto& set : sets) {
    const auto equals = set.find('=');
    const auto trouble =
        equals == std::string::npos
            ? Phrase("expected KEY=VALUE")
            : Phrase(assign(*document, set.substr(0, equals), set.substr(equals + 1)));
    if (!trouble.empty())
      return refused(secrets_of(*document, sets).hide(Phrase("{}: {}", set, trouble)));
  }
  if (const auto key = forbidden_key_in(*document); !key.empty()) {
    return refused(
        Phrase("{}: the playground starts no program and reads no file; `logquake run` takes this "
               "scenario",
               key));
  }
  return scenario_in_memory(std::move(*document), catalog);
}

Checked<Scenario> scenario_of(const SharedRun& run, const Catalog& catalog) {
  const auto scenario = untrusted_scenario(run.toml, run.sets, catalog);
  if (!scenario) return scenario.error();
  auto document = stepped_document_of(*scenario, {.seed = run.seed, .settles = false});
  if (!document) return refused(document.error().message);
  auto& steps = document->find(steps_key)->elements();
  for (const auto& step : run.steps) steps.push_back(Value::of_text(step));
  auto stepped = scenario_in_memory(std::move(*document), catalog);
  if (!stepped) return stepped;
  Duration length{};
  for (const auto& step : stepped->steps) length += step.length;
  if (length > longest_played_run)
    return refused(Phrase("the steps take longer than {} minutes", longest_played_run / 1min));
  return stepped;
}

}  // namespace logquake::scenario
