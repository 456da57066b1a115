#include "app/service_test/input_search.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/service_test/chains.h"
#include "app/service_test/input_question.h"
#include "app/service_test/markers.h"
#include "app/service_test/reach.h"
#include "app/service_test/sample_candidates.h"
#include "app/service_test/start_up.h"
#include "harness/document/patterns.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

using config::has_match;
using effects::EffectPlace;
using effects::is_topic;

constexpr std::size_t most_inputs = 3;  // each costs about thirty runs
constexpr int most_marker_searches = 6;
constexpr std::int64_t most_runs =
    30;  // for the project's own samples; a JVM needs ten seconds for each

EffectPlace topic_place(const std::string& name) { return {EffectPlace::Kind::topic, name}; }

/// A given sample may have got a host or a topic since.
bool is_from(const Sample& given, const Sample& tried) {
  return given.body == tried.body && given.command == tried.command &&
         (given.topic.empty() || given.topic == tried.topic) &&
         (!given.is_request() || (given.method == tried.method && given.path == tried.path));
}

/// The variant that has come farthest so far.
struct Best {
  Reach reach{};
  Input input{};
  std::vector<Sample> preparation{};  // without markers
};

class InputSearch {
 public:
  InputSearch(Workbench& bench, const GivenInputs& given) : bench_(bench), given_(given) {}

  FoundInputs run() && {
    auto started = run_with_repairs(bench_, {}, "starting the programs");
    if (started.is_interrupted) return {.problem = started.doubt};
    if (!started.doubt.empty() || !started.violation.empty())
      return {.problem = "the programs do not start: " + started.violation + started.doubt};
    start_ = std::move(started.observation);
    runs_at_start_ = bench_.runs();
    bench_.file.plan.consumers.clear();
    for (const auto& [name, program] : start_.programs) {
      if (program.is_generator()) turn_off(name);
      for (const auto& topic : program.fetched) {
        if (effects::is_changelog(topic)) continue;  // it is read only to restore a store
        add_once(topics_, topic);
        bench_.file.plan.consumers.push_back(format("{}:{}", name, topic));
      }
    }
    std::ranges::sort(topics_);  // "orders" before "orders.dlq"
    add_seed();
    if (!given_.input.empty()) {
      is_given_ = true;
      choose(command_sample("--input", given_.input, start_));
    }
    if (given_.input.empty() || !given_.samples.empty()) gather(given_.samples);
    try_requests();
    // Otherwise these are guesses, which must not use up the searches of the records.
    if (is_given_ || !given_.prepare.empty()) try_with_preparations();
    try_records();
    try_with_preparations();
    if (!failed_seed_.empty()) return {.problem = "the seed data cannot be added: " + failed_seed_};
    if (chosen_.empty())
      found_.problem = input_question(bench_, start_, topics_, given_, rejections_);
    for (const auto& sample : given_.samples) note_if_unused(sample);
    if (!given_.input.empty()) note_if_unused({.origin = "--input", .command = given_.input});
    found_.inputs = chosen_.empty() ? chosen_ : setup_;
    found_.inputs.insert(found_.inputs.end(), chosen_.begin(), chosen_.end());
    return std::move(found_);
  }

 private:
  // New samples need the data of the old ones.
  void add_seed() {
    if (given_.seed_data.empty()) {
      std::ranges::copy_if(bench_.file.plan.inputs, std::back_inserter(setup_), is_seed);
    } else {
      setup_.push_back(
          {.sample = command_sample("--seed-data", given_.seed_data, start_), .is_setup = true});
    }
    seeds_ = setup_.size();
  }

  void note_if_unused(const Sample& given) {
    const auto is_it = [&given](const Sample& each) { return is_from(given, each); };
    if (std::ranges::any_of(used_, is_it) || std::ranges::any_of(setup_, is_it, &Input::sample) ||
        std::ranges::any_of(preparing_, is_it))
      return;
    const auto rejection = std::ranges::find_if(rejections_, is_it, &Rejection::sample);
    found_.unused.push_back(text_of(
        rejection != rejections_.end()
            ? *rejection
            : Rejection{given, given.method == "DELETE"
                                   ? "it needs something to delete: give the request that creates "
                                     "that as a --sample before it, or add --prepare"
                                   : "it has no effect of its own"}));
  }

  // Its records would move the counters, and hide the steps of one input.
  void turn_off(const std::string& generator) {
    effects::named_table(bench_.file.additions, "program", generator)
        .set("off", Value::of_boolean(true));
  }

  void gather(const std::vector<Sample>& given) {
    candidates_ = gather_candidates(bench_, start_, topics_, given);
    is_given_ = candidates_.are_given;
    rejections_.insert(rejections_.end(), candidates_.rejections.begin(),
                       candidates_.rejections.end());
    for (const auto& why : candidates_.skipped) found_.left_out.push_back("an example in " + why);
  }

  void try_requests() {
    if (candidates_.requests.size() == 1 && candidates_.deletions == 0 &&
        candidates_.elsewhere.empty())
      return choose(candidates_.requests.front().sample);
    // The others may work only after --prepare, and with a marker.
    if (!given_.prepare.empty())
      std::erase_if(candidates_.requests, [](const Input& each) { return !is_login(each.sample); });
    auto accepted = accepted_requests();
    if (add_other_listeners(accepted)) accepted = accepted_requests();
    for (std::size_t at = 0; at < accepted.size() && is_login(accepted[at].first.sample); ++at)
      logins_.push_back(accepted[at].first);
    choose_among(accepted);
  }

  /// An example's port may be a gateway's, or another program's here. False if no request needs another.
  bool add_other_listeners(const std::vector<std::pair<Input, Reach>>& accepted) {
    const auto known = candidates_.requests.size();
    for (const auto& sample : candidates_.elsewhere) {
      const auto is_it = [&sample](const Sample& each) { return is_from(sample, each); };
      const auto has_no_route = [&](const Rejection& each) {
        return is_it(each.sample) && (each.status == 0 || each.status == 404 || each.status == 405);
      };
      if (std::ranges::any_of(rejections_, has_no_route) &&
          std::ranges::none_of(accepted,
                               [&](const auto& each) { return is_it(each.first.sample); }))
        candidates_.add_request(sample);
    }
    return candidates_.requests.size() > known;
  }

  // Unchanged and twice, because one may need what a later one creates.
  std::vector<std::pair<Input, Reach>> accepted_requests() {
    if (candidates_.requests.empty()) return {};
    std::vector inputs(setup_.begin(), setup_.begin() + static_cast<std::ptrdiff_t>(seeds_));
    for (int time = 0; time < 2; ++time)
      inputs.insert(inputs.end(), candidates_.requests.begin(), candidates_.requests.end());
    const auto result =
        run_with_repairs(bench_, {{.inputs = inputs, .rounds = 1}}, "trying the samples");
    failed_seed_ = result.observation.failed_setup;
    const effects::Ownership ownership(result.observation, {});
    std::vector<std::pair<Input, Reach>> accepted;
    std::set<std::size_t> seen;
    for (const auto& sent : result.observation.sent) {
      if (std::cmp_less(sent.input, seeds_)) continue;
      const auto position = static_cast<std::size_t>(sent.input) - seeds_;
      const auto at = position % candidates_.requests.size();
      if (sent.is_acknowledged && seen.insert(at).second)
        accepted.emplace_back(candidates_.requests[at],
                              reach_of(sent, ownership, result.observation));
      if (seen.contains(at) || position < candidates_.requests.size()) continue;
      reject(candidates_.requests[at].sample, sent, result);
      refused_.push_back(candidates_.requests[at].sample);
    }
    if (!result.doubt.empty()) rejections_.insert(rejections_.begin(), {{}, result.doubt});
    return accepted;
  }

  void choose_among(const std::vector<std::pair<Input, Reach>>& accepted) {
    const auto uses_kafka = [](const auto& each) {
      return std::ranges::any_of(each.second, is_topic, &Reach::value_type::first);
    };
    auto ranked = accepted;
    std::ranges::stable_sort(ranked, std::greater(), [&](const auto& each) {
      return std::pair(uses_kafka(each), score_of(each.second));
    });
    for (const auto& candidate : ranked) {
      const auto& sample = candidate.first.sample;
      const auto is_new_topic = [this](const auto& each) {
        return is_topic(each.first) && !reached_.contains(each.first);
      };
      const auto is_alike = [&](const Sample& each) {
        return is_given_ ? is_from(sample, each) : each.title() == sample.title();
      };
      if (candidate.second.empty() || std::ranges::any_of(used_, is_alike) ||
          (is_login(sample) && !uses_kafka(candidate)))
        continue;
      if (!is_given_ && std::ranges::any_of(reached_, is_topic) &&
          std::ranges::none_of(candidate.second, is_new_topic) &&
          providers_of(sample, earlier_than(sample)).empty()) {
        tried_.push_back(sample);
        add_once(found_.left_out,
                 sample.title() + ": it reaches no further topic; name it with --sample");
        continue;
      }
      // What came before it may be what it needs: a login, or a product.
      for (std::size_t at = 0; accepted[at].first.sample.title() != sample.title(); ++at) {
        if (seeds_ + at == setup_.size()) setup_.push_back(accepted[at].first);
      }
      choose(sample);
    }
  }

  void try_with_preparations() {
    for (const auto& sample : candidates_.in_order) {
      if (sample.is_request()) try_with_preparation(sample);
    }
  }

  /// For a request that was refused, has shown no effect or was not sent: it may need a preparation.
  void try_with_preparation(const Sample& sample) {
    const auto is_it = [&sample](const Sample& each) { return is_same_sample(sample, each); };
    const auto is_used = [&sample](const Sample& each) { return is_from(sample, each); };
    if (is_login(sample) || std::ranges::any_of(tried_, is_it) ||
        std::ranges::any_of(used_, is_used))
      return;
    const auto earlier = earlier_than(sample);
    const bool is_chain = !providers_of(sample, earlier).empty();
    const bool works_alone = !given_.prepare.empty() || is_chain;
    const bool is_wanted = is_given_ || is_chain || chosen_.empty() ||
                           std::ranges::any_of(topics_, [this](const auto& topic) {
                             return !reached_.contains(topic_place(topic));
                           });
    if (!is_wanted || (!works_alone && guessed_chains(sample, earlier).empty())) return;
    for (auto at = setup_.size() - seeds_; at < logins_.size(); ++at) setup_.push_back(logins_[at]);
    choose(sample, works_alone);
  }

  static bool is_same_sample(const Sample& one, const Sample& other) {
    return is_from(one, other) && one.host == other.host && one.port == other.port &&
           one.listener == other.listener;
  }

  /// Those that could prepare it. A login is sent once, and its values are there for all.
  std::vector<Sample> earlier_than(const Sample& sample) const {
    const auto is_like = [](const Sample& one) {
      return [&one](const Sample& other) { return is_same_sample(one, other); };
    };
    std::vector earlier(candidates_.in_order.begin(),
                        std::ranges::find_if(candidates_.in_order, is_like(sample)));
    std::erase_if(earlier, [&](const Sample& each) {
      // Of several programs that listen, only one knows the route.
      const auto works_elsewhere = [&](const Sample& other) {
        return is_from(each, other) && std::ranges::none_of(refused_, is_like(other));
      };
      return is_login(each) || is_from(sample, each) ||
             (std::ranges::any_of(refused_, is_like(each)) &&
              std::ranges::any_of(candidates_.in_order, works_elsewhere));
    });
    return earlier;
  }

  void try_records() {
    for (const auto& sample : candidates_.records) {
      // A record without a topic is tried on each, until it has one.
      const auto is_it = [&sample](const Sample& each) { return each.body == sample.body; };
      const bool is_further = is_given_ && std::ranges::none_of(used_, is_it);
      if (reached_.contains(topic_place(sample.topic)) && !is_further) continue;
      if (!contains(topics_, sample.topic)) {
        rejections_.push_back({sample, "no program reads that topic"});
        continue;
      }
      for (const auto& [name, program] : start_.programs) {
        if (!contains(program.produced, sample.topic) || !program.consumed.empty() ||
            !program.ports.empty())
          continue;
        turn_off(name);
      }
      choose(sample);
    }
  }

  bool is_over_budget() const { return !is_given_ && bench_.runs() >= runs_at_start_ + most_runs; }

  void choose(const Sample& sample, bool tries_it_alone = true) {
    tried_.push_back(sample);
    if (((chosen_.size() >= most_inputs || searches_++ >= most_marker_searches) && !is_given_) ||
        is_over_budget())
      return add_once(found_.left_out,
                      sample.title() + ": there are too many samples; name it with --sample");
    auto best = best_variant(sample, tries_it_alone);
    if (best.reach.empty() && is_given_ && tries_it_alone && given_.prepare.empty()) {
      // A timer may write the effect minutes later.
      auto variants = marked_variants({.sample = sample});
      variants.resize(std::min<std::size_t>(variants.size(), 1));
      if (!variants.empty()) try_variants(sample, variants, best, effects::patience);
    }
    if (best.reach.empty()) return;
    if (const auto other = with_consumed_topic(sample, best.reach)) {
      const auto known = chosen_.size();
      choose(*other);
      if (chosen_.size() > known) return;
    }
    chosen_.push_back(best.input);
    used_.push_back(sample);
    preparing_.insert(preparing_.end(), best.preparation.begin(), best.preparation.end());
    if (!best.input.sample.topic.empty()) reached_.insert(topic_place(best.input.sample.topic));
    for (const auto& [place, points] : best.reach) reached_.insert(place);
  }

  Best best_variant(const Sample& sample, bool tries_it_alone) {
    Best best;
    const auto search = [&](Input input) {
      if (!given_.prepare.empty())
        input.preparation.insert(input.preparation.begin(),
                                 command_sample("--prepare", given_.prepare, start_));
      const int score = score_of(best.reach);
      auto variants = marked_variants(input);
      for (int attempt = 0;
           attempt < 4 && !variants.empty() && failed_seed_.empty() && !is_over_budget(); ++attempt)
        try_variants(sample, variants, best);
      // A marker in a count may keep the service busy for the rest of that run.
      if (variants = {input}; has_timed_out_ && best.reach.empty() && !is_over_budget())
        try_variants(sample, variants, best);
      if (score_of(best.reach) > score) best.preparation = input.preparation;
    };
    const auto earlier = earlier_than(sample);
    Input own{.sample = sample, .preparation = providers_of(sample, earlier)};
    if (tries_it_alone) search(own);
    if (!sample.avro_schema.empty() && !has_own_item(best.reach)) {
      own.sample.uses_registry = false;
      search(own);
    }
    if (!own.preparation.empty() || sample.is_command() || (sample.is_record() && !is_given_))
      return best;
    for (auto& chain : guessed_chains(sample, earlier)) {
      if (!has_own_item(best.reach)) search(std::move(chain));
    }
    return best;
  }

  /// For a request that names its topic, as POST /topics/{name} does, where no program reads the example's.
  std::optional<Sample> with_consumed_topic(Sample sample, const Reach& reach) const {
    const auto is_reached = [&](const std::string& topic) {
      return reach.contains(topic_place(topic)) || reached_.contains(topic_place(topic));
    };
    if (is_given_ || !sample.is_request() || topics_.empty() ||
        std::ranges::any_of(topics_, is_reached))
      return std::nullopt;
    for (const auto& [place, points] : reach) {
      if (!is_topic(place)) continue;
      const auto pattern =
          format(R"((?:\w/|opic\w*(?:=|"\s*:\s*"))(\Q{}\E)(?![\w.-]))", place.name);
      for (auto* text : {&sample.path, &sample.body}) {
        const auto found = config::all_matches(*text, pattern);
        // In /api/orders, the word only happens to be the topic's name.
        if (found.empty() ||
            (found.back().groups[0][1] == '/' && !has_match(*text, R"(/1\b|opic|produce|publish)")))
          continue;
        const auto size = found.back().groups[1].size();
        text->replace(found.back().end - size, size, topics_.front());
        return sample;
      }
    }
    return std::nullopt;
  }

  /// Sends each twice, because the second may collide with the first. Leaves those that are still untried.
  void try_variants(const Sample& sample, std::vector<Input>& variants, Best& best,
                    Duration every = 2s) {
    auto inputs = setup_;
    for (const auto& variant : variants) inputs.insert(inputs.end(), 2, variant);
    const auto result = run_with_repairs(bench_, {{.inputs = inputs, .every = every, .rounds = 1}},
                                         "placing the marker in " + variants.front().title());
    failed_seed_ = result.observation.failed_setup;
    const auto& sent = result.observation.sent;
    const effects::Ownership ownership(result.observation, {});
    has_timed_out_ =
        std::ranges::any_of(sent,
                            [](const auto& each) {
                              return each.input >= 0 && !each.is_acknowledged && each.status == 0;
                            }) &&
        variants.size() > 1 && sample.is_request();
    const int harmful = first_harmful(ownership, result.observation);
    if (const auto at = setup_.size(); sent.size() > at) {
      const bool works_only_once =
          sent[at].is_acknowledged && sent.size() > at + 1 && !sent[at + 1].is_acknowledged;
      reject(sample, sent[works_only_once ? at + 1 : at], result);
    }
    auto variant = variants.begin();
    for (auto at = setup_.size(); at + 1 < sent.size() && sent[at].number <= harmful;
         at += 2, ++variant) {
      auto reach = std::min(
          reach_of(sent[at], ownership, result.observation),
          reach_of(sent[at + 1], ownership, result.observation),
          [](const Reach& one, const Reach& other) { return score_of(one) < score_of(other); });
      reach.erase(topic_place(variant->sample.topic));
      if (score_of(reach) <= score_of(best.reach)) continue;
      best = {reach, *variant};
      if (sample.is_command()) best.input.sample.topic = sent[at].topic;
    }
    variants.erase(variants.begin(), variant == variants.begin() ? variants.end() : variant);
  }

  void reject(const Sample& sample, const effects::SentInput& sent, const TrialResult& result) {
    auto why = refusal_of(sample, sent);
    for (const auto& [name, program] : result.observation.programs) {
      const auto errors = errors_of(name, result.observation, sent.at);
      if (!errors.empty() && sent.status / 100 != 4) why += "; " + errors;
    }
    const auto is_known = [&sample](const Sample& each) {
      return each.title() == sample.title() && each.origin == sample.origin &&
             is_from(each, sample);
    };
    if (std::ranges::none_of(rejections_, is_known, &Rejection::sample))
      rejections_.push_back({sample, result.doubt.empty() ? why : result.doubt, sent.status});
  }

  Workbench& bench_;
  const GivenInputs& given_;
  Observation start_;
  std::vector<std::string> topics_;  // that programs read
  Candidates candidates_;
  std::vector<Sample> refused_;
  std::vector<Sample> tried_;
  bool is_given_ = false;
  bool has_timed_out_ = false;  // a variant got no answer in the last run
  std::vector<Input> setup_;    // the seeds, and the first of the accepted requests
  std::size_t seeds_ = 0;
  std::string failed_seed_;
  std::vector<Input> logins_;
  std::vector<Input> chosen_;
  std::vector<Sample> used_;       // those of `chosen_`, without their markers
  std::vector<Sample> preparing_;  // likewise, of their preparations
  std::set<EffectPlace> reached_;
  std::vector<Rejection> rejections_;
  int searches_ = 0;
  std::int64_t runs_at_start_ = 0;
  FoundInputs found_;
};

}  // namespace

FoundInputs find_inputs(Workbench& bench, const GivenInputs& given) {
  return InputSearch(bench, given).run();
}

}  // namespace logquake::scenario::service_test
