#include "app/service_test/learning/learning.h"

#include <algorithm>
#include <map>
#include <utility>

#include "app/service_test/learning/references.h"
#include "harness/document/patterns.h"
#include "scenarios/effects/plan/failure_words.h"
#include "sim/base/contains.h"

namespace logquake::scenario::service_test {
namespace learning {
namespace {

using effects::Observation;
using effects::Step;

/// The log lines of each program's last consumer, if those are all that it leaves.
std::map<std::string, std::vector<std::string>> lines_of_silent(const Observation& observation) {
  std::map<std::string, std::vector<std::string>> lines;
  // The last input, because no later request follows it.
  for (const auto& step : observation.steps) {
    using enum Step::Kind;
    if (step.at < observation.sent.back().at) continue;
    if (step.kind == fetch) lines[step.program].clear();
    if (step.is_write()) lines.erase(step.program);
    if (step.kind == log && lines.contains(step.program)) lines[step.program].push_back(step.title);
  }
  return lines;
}

/// A database, Redis or a data file.
bool has_store(const std::string& program, const Observation& observation) {
  const auto use = observation.stores.find(program);
  return (use != observation.stores.end() && use->second.has_store) ||
         std::ranges::any_of(observation.programs.at(program).files, is_data_file);
}

/// A log line stands in for an effect in memory. It cannot stand in for one in a store.
void learn_silent_programs(const Reference& run, std::vector<Effect>& all) {
  const auto& observation = run.observation;
  for (const auto& [program, lines] : lines_of_silent(observation)) {
    const auto is_usual = [&run](const std::string& line) {
      return !effects::suggests_failure(line) && std::ranges::none_of(run.numbers, [&](int number) {
        return run.own_items(number, {EffectPlace::Kind::log, line}).empty();
      });
    };
    const auto last = std::find_if(lines.rbegin(), lines.rend(), is_usual);
    const bool has_line = last != lines.rend() && !fails_for_each_input(program, observation);
    if (has_line)
      all.push_back({.place = {EffectPlace::Kind::log, *last}, .check = Effect::Check::may_repeat});
    auto gap = has_line ? Gap::none : Gap::no_effect;
    if (has_line && has_store(program, observation)) gap = Gap::only_log;
    if (const auto use = observation.stores.find(program);
        use != observation.stores.end() && use->second.missed_writes >= std::ssize(run.numbers))
      gap = Gap::no_row_hit;
    if (gap != Gap::none)
      all.push_back({.place = {EffectPlace::Kind::program, program},
                     .check = Effect::Check::ignore,
                     .gap = gap});
  }
}

/// Whether each program that writes the topic reads only topics without repeats. A transaction is then
/// meant to make its output exactly-once, which it cannot be for a relay of database rows.
bool reads_each_once(const std::string& topic, const effects::Input& input,
                     const Observation& observation, const std::vector<Effect>& earlier) {
  std::vector<std::string> writers;
  for (const auto& step : observation.steps) {
    if (step.kind == Step::Kind::produce && step.topic == topic)
      effects::add_once(writers, step.program);
  }
  bool reads = false;
  for (const auto& step : observation.steps) {
    if (step.kind != Step::Kind::fetch || !contains(writers, step.program)) continue;
    const auto source = std::ranges::find(
        earlier, EffectPlace{EffectPlace::Kind::topic, step.topic}, &Effect::place);
    if (source != earlier.end() && source->check != Effect::Check::once) return false;
    reads = reads || source != earlier.end() || step.topic == input.sample.topic;
  }
  return reads;
}

/// The first item of each place that programs have written, in the order of their creation.
std::vector<const Item*> first_items(const effects::Input& input, const References& runs) {
  std::vector<const Item*> firsts;
  for (const auto& run : runs) {
    for (const auto& item : run.observation.items) {
      if (item.versions.back().at > 0s && !is_input_topic(input, item.place) &&
          item.place.kind != EffectPlace::Kind::log &&
          std::ranges::count(firsts, item.place, &Item::place) == 0)
        firsts.push_back(&item);
    }
  }
  return firsts;
}

void hide_long_values(Effect& effect) {
  constexpr std::size_t longest = 200;
  replace_by_digests(effect, [](const std::string& /*field*/, const std::string& value) {
    return value.size() > longest;
  });
}

std::vector<Effect> learn(const effects::Input& input, const Observation& plain,
                          const Observation& varied) {
  std::vector<Effect> joins;
  References runs{{plain, joins}, {varied, joins}};
  if (runs.front().numbers.empty() || runs.back().numbers.empty()) return {};
  const auto firsts = first_items(input, runs);
  for (const auto* first : firsts) {
    const auto join = first->is_secondary ? std::nullopt : find_join(first->place, runs, joins);
    if (!join) continue;
    joins.push_back(*join);
    runs = References{{plain, joins}, {varied, joins}};
  }
  std::vector<Effect> own;
  for (const auto* first : firsts) {
    if (first->is_secondary) continue;
    const auto join = std::ranges::find(joins, first->place, &Effect::place);
    auto base = join == joins.end() ? Effect{.place = first->place} : *join;
    if (first->nature != Item::Nature::stored &&
        (first->nature != Item::Nature::transactional ||
         !reads_each_once(first->place.name, input, plain, own)))
      base.check = Effect::Check::may_repeat;
    std::ranges::move(learn_own_effects(base, runs), std::back_inserter(own));
    std::ranges::move(learn_prepared_effects(first->place, runs), std::back_inserter(own));
  }
  auto all = own;
  for (const auto* first : firsts) {
    if (first->nature == Item::Nature::read) {
      if (std::ranges::count(own, first->place, &Effect::place) == 0)
        all.push_back(
            {.place = first->place, .check = Effect::Check::ignore, .gap = Gap::only_reads});
    } else if (!first->is_secondary || first->place.kind == EffectPlace::Kind::topic_by_key) {
      std::ranges::move(learn_shared_effects(*first, runs, own), std::back_inserter(all));
    }
  }
  learn_silent_programs(runs.front(), all);
  std::ranges::for_each(all, hide_long_values);
  return all;
}

}  // namespace
}  // namespace learning

std::vector<effects::Effect> learn_effects(const effects::Input& input,
                                           const effects::Observation& plain,
                                           const effects::Observation& varied) {
  return learning::learn(input, plain, varied);
}

void replace_by_digests(effects::Effect& effect, const ValueTest& is_hidden) {
  const auto replace = [&is_hidden](const std::string& field, std::string& value) {
    if (value != effects::any && value != effects::absent && !effects::is_digest(value) &&
        is_hidden(field, value))
      value = effects::digest_of(value);
  };
  for (auto* fields : {&effect.with, &effect.only_with}) {
    for (auto& [field, value] : *fields) replace(field, value);
  }
  for (auto* lists : {&effect.earlier, &effect.one_of}) {
    for (auto& [field, values] : *lists) {
      for (auto& value : values) replace(field, value);
    }
  }
  for (auto& [field, values] : effect.by_marker) {
    for (auto& [marker, value] : values) replace(field, value);
  }
}

Duration latency_of(const effects::Input& input, const effects::SentInput& sent,
                    const effects::Observation& observation) {
  Duration latency{};
  const effects::Ownership ownership(observation, input.effects);
  auto items = ownership.of(sent.number);
  std::ranges::copy(ownership.changed_by(sent.number), std::back_inserter(items));
  for (const auto* item : items) {
    if (item->expires_soon || item->place.kind == effects::EffectPlace::Kind::log) continue;
    const auto end = item->versions.end() - (learning::is_cleaned_up(*item, observation) ? 1 : 0);
    for (auto version = item->versions.begin(); version != end; ++version) {
      if (version->at - sent.at <= effects::patience)
        latency = std::max(latency, version->at - sent.at);
    }
  }
  return latency;
}

bool fails_for_each_input(const std::string& program, const effects::Observation& observation) {
  return std::ranges::count_if(observation.programs.at(program).errors, [&](const auto& each) {
           return each.at >= observation.first_input;
         }) >= std::ranges::count_if(observation.sent, &effects::SentInput::is_judged);
}

bool is_data_file(const std::string& path) {
  return config::has_match(path, R"(\.(db|sqlite3?|csv|jsonl?|txt)$)");
}

}  // namespace logquake::scenario::service_test
