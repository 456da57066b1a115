#include "models/streams/text_dsl/topology_words.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "models/streams/dsl/streams_builder.h"
#include "models/streams/operators/patterns.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::streams {
namespace {

using Flow =
    std::variant<std::monostate, KStream, KTable, KGroupedStream, KGroupedTable, GlobalKTable>;

std::int64_t amount_of(const Data& text) {
  return parse_number<std::int64_t>(text.value_or("")).value_or(0);
}

Aggregator adding(Template amount, bool subtracts) {
  return [amount = std::move(amount), subtracts](const Data& key, const Data& value,
                                                 const Data& sum) -> Data {
    // Wraps around, as Java's long does.
    const auto by = static_cast<std::uint64_t>(amount_of(amount(key, value)));
    const auto before = static_cast<std::uint64_t>(amount_of(sum));
    return std::to_string(static_cast<std::int64_t>(subtracts ? before - by : before + by));
  };
}

std::vector<Data> pieces_of(const Data& value, const std::string& between) {
  std::vector<Data> pieces;
  for (std::size_t from = 0; value && from < value->size();) {
    const auto end = std::min(value->find(between, from), value->size());
    if (end > from) pieces.emplace_back(value->substr(from, end - from));
    from = end + between.size();
  }
  return pieces;
}

class TopologyReader {
 public:
  explicit TopologyReader(std::string_view text) : in_(text) {}

  Result<Topology, WordProblem> read() {
    while (!in_.is_at_end()) read_line();
    check();
    if (in_.problem()) return *in_.problem();
    return builder_.build();
  }

 private:
  void check() {
    if (const auto checked = builder_.build().check(); !checked) in_.fail(checked.error().message);
  }

  void read_line() {
    std::string name;
    if (in_.is_followed_by("=")) {
      name = new_name();
      in_.expect("=");
    }
    Flow flow = read_source();
    constexpr int most_steps = 200;  // chosen: each is some frames of a fiber's stack
    while (in_.takes("|")) {
      if (++steps_ > most_steps) in_.fail(format("a topology has at most {} steps", most_steps));
      flow = std::visit([this](const auto& from) { return step(from); }, flow);
      check();
    }
    if (std::holds_alternative<KGroupedStream>(flow) || std::holds_alternative<KGroupedTable>(flow))
      in_.fail_expected("| and an aggregation, such as count");
    if (!name.empty()) named_.emplace(name, std::move(flow));
    if (!in_.is_at_end() && !in_.takes("\n")) in_.fail_expected("| or the end of the line");
  }

  std::string new_name() {
    auto name = in_.word("a name");
    if (named_.contains(name)) in_.fail(format("the name \"{}\" is already in use", name));
    return name;
  }

  Flow read_source() {
    if (in_.takes("from")) return builder_.stream(topic());
    const bool is_global = in_.takes("global table");
    if (!is_global && !in_.takes("table")) return named("from, table, global table or a name");
    const auto name = topic();
    Materialized store;
    if (in_.takes("versioned")) store.retention = in_.duration();
    if (in_.takes("as")) store.name = in_.text("the name of a store");
    if (is_global) return builder_.global_table(name, store);
    return builder_.table(name, store);
  }

  Flow named(std::string_view what) {
    std::vector<std::string> known;
    for (const auto& [name, flow] : named_) {
      if (in_.takes(name)) return flow;
      known.push_back(name);
    }
    in_.fail_expected(what, known);
    return {};
  }

  std::string topic() {
    auto name = in_.text("a topic");
    constexpr std::string_view legal =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
    if (name.empty() || name.find_first_not_of(legal) != std::string::npos)
      in_.fail(format(
          "\"{}\" is not a valid topic name: expected letters, digits, '.', '_' and '-'", name));
    return name;
  }

  Template of_record() { return in_.text_with({"key", "value"}); }
  Template of_aggregate() { return in_.text_with({"key", "value", "aggregate"}); }

  Predicate condition() {
    const bool is_negated = in_.takes("not");
    const auto subject = of_record();
    const std::vector<std::string> signs{"==", "!=", "<", "<=", ">", ">=", "contains"};
    const auto sign =
        std::ranges::find_if(signs, [this](const auto& each) { return in_.takes(each); });
    if (sign == signs.end()) {
      in_.fail_expected("a comparison", signs);
      return {};
    }
    Data other;
    if (!in_.takes("null"))
      other = in_.is_at_text() ? in_.text({}) : in_.word("a text or a number");
    return [=, sign = *sign](const Data& key, const Data& value) {
      const auto own = subject(key, value);
      if (sign == "==" || sign == "!=") return ((own == other) == (sign == "==")) != is_negated;
      if (!own || !other) return is_negated;
      if (sign == "contains") return (own->find(*other) != std::string::npos) != is_negated;
      const auto left = parse_number<std::int64_t>(*own);
      const auto right = parse_number<std::int64_t>(*other);
      const bool is_equal = left && right ? *left == *right : *own == *other;
      const bool is_less = left && right ? *left < *right : *own < *other;
      return (is_equal ? sign.size() == 2 : is_less == (sign.front() == '<')) != is_negated;
    };
  }

  KeyValueMapper pair(Template key, Template value) {
    return [key = std::move(key), value = std::move(value)](const Data& old_key, const Data& old) {
      return KeyValue{key(old_key, old), value(old_key, old)};
    };
  }

  ValueJoiner joiner() {
    if (in_.takes("giving")) return in_.text_with({"left", "right"});
    return *Template::parse("{left}+{right}", {"left", "right"});
  }

  std::optional<JoinType> join_type() {
    if (in_.takes("join")) return JoinType::inner;
    if (in_.takes("left join")) return JoinType::left;
    if (in_.takes("outer join")) return JoinType::outer;
    return std::nullopt;
  }

  Materialized store() {
    Materialized materialized;
    if (in_.takes("keep")) materialized.retention = in_.duration();
    if (in_.takes("as")) materialized.name = in_.text("the name of a store");
    return materialized;
  }

  Flow unknown_step(std::string_view of, const std::vector<std::string>& steps) {
    in_.fail_expected(format("a step of {}", of), steps);
    return {};
  }

  Flow step(std::monostate /*nothing*/) {
    in_.fail("the previous step has no output");
    return {};
  }

  Flow step(const GlobalKTable& /*table*/) {
    in_.fail("a global table can only be joined: give it a name");
    return {};
  }

  Flow step(const KStream& stream) {
    if (in_.takes("filter")) return stream.filter(condition());
    if (in_.takes("select key")) return stream.select_key(of_record());
    if (in_.takes("map values")) return stream.map_values(of_record());
    if (in_.takes("map")) {
      auto key = of_record();
      return stream.map(pair(std::move(key), of_record()));
    }
    if (in_.takes("split values")) {
      const auto between = in_.text("a separator");
      if (between.empty()) in_.fail("expected a separator, found an empty string");
      return stream.flat_map_values(
          [between](const Data&, const Data& value) { return pieces_of(value, between); });
    }
    if (in_.takes("repartition"))
      return stream.repartition(in_.takes("into") ? static_cast<std::int32_t>(in_.number()) : 0);
    if (in_.takes("merge")) {
      const auto other = named("the name of a stream");
      if (const auto* second = std::get_if<KStream>(&other)) return stream.merge(*second);
      in_.fail("only streams can be merged");
      return {};
    }
    if (in_.takes("branch")) {
      const auto name = new_name();
      in_.expect("if");
      const auto branches = stream.branch({condition()});
      named_.emplace(name, branches.front());
      return branches.back();
    }
    if (in_.takes("group by key")) return stream.group_by_key();
    if (in_.takes("group by")) return stream.group_by(of_record());
    if (const auto type = join_type()) return join(stream, *type);
    if (in_.takes("to table")) return stream.to_table(store());
    if (!in_.takes("to")) return processor(stream);
    stream.to(topic());
    return {};
  }

  Flow processor(const KStream& stream) {
    const auto interval = [this] {
      const auto read = in_.duration();
      if (read < 1ms) in_.fail("expected at least 1ms");
      return read;
    };
    if (in_.takes("tick every")) {
      const auto every = interval();
      const bool is_wall = in_.takes("by the wall clock");
      return stream.process(
          ticker(every, is_wall ? PunctuationType::wall_clock_time : PunctuationType::stream_time));
    }
    if (in_.takes("deduplicate")) {
      auto id = of_record();
      in_.expect("within");
      const auto name = format("seen-{}", ++own_stores_);
      builder_.add_state_store(
          {.name = name, .kind = StoreKind::window, .retention = interval() / 1ms});
      return stream.process_values(deduplicator(name, std::move(id)), {name});
    }
    if (in_.takes("expire after")) {
      const auto name = format("deadlines-{}", ++own_stores_);
      builder_.add_state_store({.name = name});
      const auto after = interval();
      const bool by_stream_time = !in_.takes("by the wall clock") && in_.takes("by stream time");
      const auto timer = by_stream_time ? stream_timer_per_key : timer_per_key;
      return stream.process_values(timer(name, after, std::min<Duration>(after, 1s)), {name});
    }
    if (in_.takes("fail")) {
      const bool is_once = in_.takes("once");
      in_.expect("if");
      return stream.process_values(
          supplier_of([holds = condition(), is_once, is_over = std::make_shared<bool>(false)](
                          const Record& record, ProcessorContext& context) {
            if (holds(record.key, record.value) && !std::exchange(*is_over, is_once))
              context.fail("cannot process " + to_string(record));
            context.forward(record);
          }));
    }
    return unknown_step("a stream",
                        {"filter", "select key", "map", "map values", "split values", "repartition",
                         "merge", "branch", "group by", "join", "left join", "outer join", "to",
                         "to table", "tick every", "deduplicate", "expire after", "fail if"});
  }

  Flow join(const KStream& stream, JoinType type) {
    const auto other = named("the name of a stream or a table");
    if (const auto* right = std::get_if<KStream>(&other)) {
      in_.expect("within");
      auto windows = JoinWindows::of_time_difference_and_grace(in_.duration(), {});
      if (in_.takes("before and")) {
        windows.after = in_.duration() / 1ms;
        in_.expect("after");
      }
      if (in_.takes("grace")) windows.grace = in_.duration() / 1ms;
      if (type == JoinType::inner) return stream.join(*right, joiner(), windows);
      if (type == JoinType::left) return stream.left_join(*right, joiner(), windows);
      return stream.outer_join(*right, joiner(), windows);
    }
    if (type == JoinType::outer) in_.fail("a stream has an outer join only with another stream");
    const bool is_left = type == JoinType::left;
    if (const auto* table = std::get_if<KTable>(&other)) {
      std::optional<Duration> grace;
      if (in_.takes("grace")) grace = in_.duration();
      return is_left ? stream.left_join(*table, joiner(), grace)
                     : stream.join(*table, joiner(), grace);
    }
    if (const auto* global = std::get_if<GlobalKTable>(&other)) {
      const auto key = in_.takes("by") ? of_record() : *Template::parse("{key}", {"key"});
      return is_left ? stream.left_join(*global, key, joiner())
                     : stream.join(*global, key, joiner());
    }
    in_.fail("the other side of the join has no output");
    return {};
  }

  Flow step(const KTable& table) {
    if (in_.takes("filter")) return table.filter(condition());
    if (in_.takes("map values")) return table.map_values(of_record());
    if (in_.takes("suppress")) {
      auto how = in_.takes("for") ? Suppressed::until_time_limit(in_.duration())
                                  : Suppressed::until_window_closes();
      if (in_.takes("at most")) how.max_records = in_.number();
      return table.suppress(how);
    }
    if (in_.takes("group by")) {
      auto key = of_record();
      return table.group_by(
          pair(std::move(key),
               in_.is_at_text() ? of_record() : *Template::parse("{value}", {"key", "value"})));
    }
    if (const auto type = join_type()) return join(table, *type);
    if (in_.takes("to stream")) return table.to_stream();
    if (!in_.takes("to")) {
      return unknown_step("a table", {"filter", "map values", "suppress", "group by", "join",
                                      "left join", "outer join", "to", "to stream"});
    }
    table.to_stream().to(topic());
    return {};
  }

  Flow join(const KTable& table, JoinType type) {
    const auto other = named("the name of a table");
    const auto* right = std::get_if<KTable>(&other);
    if (right == nullptr) {
      in_.fail("a table joins only another table");
      return {};
    }
    if (in_.takes("by")) {
      if (type == JoinType::outer) in_.fail("there is no outer join by a foreign key");
      const ForeignKeyExtractor key = [of = in_.text_with({"value", "value"})](
                                          const std::string& value) { return of(value, value); };
      return type == JoinType::left ? table.left_join(*right, key, joiner())
                                    : table.join(*right, key, joiner());
    }
    if (type == JoinType::inner) return table.join(*right, joiner());
    return type == JoinType::left ? table.left_join(*right, joiner())
                                  : table.outer_join(*right, joiner());
  }

  Flow step(const KGroupedStream& grouped) {
    const auto grace = [this] { return in_.takes("grace") ? in_.duration() : Duration(); };
    if (in_.takes("window")) {
      const auto size = in_.duration();
      const auto advance = in_.takes("every") ? in_.duration() : size;
      constexpr int most = 1000;  // chosen: windows that one record is in
      if (size > advance * most) in_.fail(format("a record is in at most {} windows", most));
      return grouped.windowed_by(TimeWindows::of_size_and_grace(size, grace()).advance_by(advance));
    }
    if (in_.takes("sliding window")) {
      const auto size = in_.duration();
      return grouped.windowed_by(SlidingWindows::of_time_difference_and_grace(size, grace()));
    }
    if (in_.takes("session")) {
      const auto gap = in_.duration();
      return grouped.windowed_by(SessionWindows::of_inactivity_gap_and_grace(gap, grace()));
    }
    if (in_.takes("emit final")) return grouped.emit_strategy(EmitStrategy::on_window_close);
    if (in_.takes("count")) return grouped.count(store());
    const auto whole = *Template::parse("{value}", {"key", "value"});
    if (in_.takes("sum")) {
      const auto add = adding(in_.is_at_text() ? of_record() : whole, false);
      return grouped.aggregate("0", add, adding(whole, false), store());
    }
    if (in_.takes("reduce")) {
      const auto reducer = in_.text_with({"aggregate", "value"});
      return grouped.reduce(reducer, store());
    }
    if (in_.takes("aggregate")) {
      const auto add = of_aggregate();
      return grouped.aggregate(
          "", add, *Template::parse("{aggregate}{value}", {"key", "value", "aggregate"}), store());
    }
    return unknown_step("groups", {"window", "sliding window", "session", "emit final", "count",
                                   "sum", "reduce", "aggregate"});
  }

  Flow step(const KGroupedTable& grouped) {
    if (in_.takes("count")) return grouped.count(store());
    if (in_.takes("sum")) {
      const auto amount =
          in_.is_at_text() ? of_record() : *Template::parse("{value}", {"key", "value"});
      return grouped.aggregate("0", adding(amount, false), adding(amount, true), store());
    }
    if (!in_.takes("aggregate"))
      return unknown_step("a grouped table", {"count", "sum", "aggregate"});
    const auto add = of_aggregate();
    in_.expect("subtract");
    const auto subtract = of_aggregate();
    return grouped.aggregate("", add, subtract, store());
  }

  WordReader in_;
  StreamsBuilder builder_;
  std::map<std::string, Flow> named_;
  int steps_ = 0;
  int own_stores_ = 0;
};

}  // namespace

Result<Topology, WordProblem> topology_in_words(std::string_view text) {
  return TopologyReader(text).read();
}

}  // namespace logquake::streams
