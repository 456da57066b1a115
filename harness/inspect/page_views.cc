#include "harness/inspect/page_views.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "harness/document/document.h"
#include "harness/document/table_reader.h"
#include "harness/scenario/kit_choice.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

using OrderedJson = nlohmann::ordered_json;

/// "shares[].partitions[]": the lists that are gone through, and the field at the end; empty for an
/// element itself.
struct Path {
  std::vector<std::string> lists;
  std::string field;
};

Path path_of(std::string_view text) {
  constexpr std::string_view mark = "[]";
  Path path;
  while (!text.empty()) {
    const auto end = text.find(mark);
    if (end == std::string_view::npos) break;
    path.lists.emplace_back(text.substr(0, end));
    text.remove_prefix(end + mark.size());
    if (text.starts_with('.')) text.remove_prefix(1);
  }
  path.field = text;
  return path;
}

/// One [[view]], turned into what the page takes.
class ViewReader {
 public:
  ViewReader(TableReader& table, std::set<std::string>& kinds) : table_(table), kinds_(kinds) {}

  OrderedJson read() {
    columns_ = table_.texts("columns");
    OrderedJson view{{"name", table_.required_text("name")},
                     {"tab", table_.text("tab")},
                     {"command", table_.text("command")},
                     {"by_machine", table_.boolean("by_machine", false)},
                     {"newest", table_.text("newest")},
                     {"columns", columns_},
                     {"key", numbers_of("key")},
                     {"rules", rules()},
                     {"computed", computed()},
                     {"words", words()},
                     {"before", before()},
                     {"sort", numbers_of("sort")},
                     {"print", print()},
                     {"open", open()},
                     {"figure", figure()}};
    return view;
  }

 private:
  std::size_t number_of(const std::string& column) {
    const auto at = std::find(columns_.begin(), columns_.end(), column);
    if (at == columns_.end()) {
      table_.fail("columns", format("there is no column \"{}\"", column));
      return 0;
    }
    return static_cast<std::size_t>(at - columns_.begin());
  }
  OrderedJson numbers_of(const std::string& key) { return numbers_of(table_.texts(key)); }
  OrderedJson numbers_of(const std::vector<std::string>& columns) {
    OrderedJson numbers = OrderedJson::array();
    for (const auto& column : columns) numbers.push_back(number_of(column));
    return numbers;
  }

  /// In the order of the file: what a fact does first may matter for what it does next.
  OrderedJson rules() {
    OrderedJson rules = OrderedJson::array();
    for (const auto& section : table_.keys()) {
      if (section != "last" && section != "gone" && section != "clear" && section != "copy")
        continue;
      const auto* by_kind = table_.value(section);
      for (const auto& [kind, place, rule] : by_kind->entries()) {
        kinds_.insert(kind);
        OrderedJson written{{"kind", kind}, {"do", section == "last" ? "set" : section}};
        written["where"] = where(rule);
        if (section == "last") {
          set(rule, written);
        } else {
          match(rule, written);
        }
        rules.push_back(std::move(written));
      }
    }
    return rules;
  }

  static OrderedJson where(const Value& rule) {
    OrderedJson conditions = OrderedJson::array();
    if (const auto* fields = rule.find("where")) {
      for (const auto& entry : fields->entries())
        conditions.push_back(OrderedJson::array({entry.key, entry.value.text()}));
    }
    return conditions;
  }

  void set(const Value& rule, OrderedJson& written) {
    std::vector<std::string> each;
    OrderedJson columns = OrderedJson::array();
    for (const auto& entry : rule.entries()) {
      if (entry.key == "where") continue;
      const auto path = path_of(entry.value.text());
      if (path.lists.size() > each.size()) each = path.lists;
      if (!std::equal(path.lists.begin(), path.lists.end(), each.begin()))
        table_.fail("last",
                    format("{}: a view can iterate over only one path of lists in a trace event",
                           entry.key));
      const bool is_any = entry.key == "*";
      columns.push_back(
          OrderedJson::array({is_any ? OrderedJson("*") : OrderedJson(number_of(entry.key)),
                              path.lists.size(), path.field}));
    }
    written["each"] = each;
    written["set"] = std::move(columns);
  }

  /// Rows whose columns equal the fact's fields, or with "> field" are beyond them.
  void match(const Value& rule, OrderedJson& written) {
    constexpr std::string_view beyond = "> ";
    written["match"] = OrderedJson::array();
    written["beyond"] = OrderedJson::array();
    for (const auto& entry : rule.entries()) {
      if (entry.key == "where") continue;
      if (entry.key == "columns") {
        std::vector<std::string> columns;
        for (const auto& column : entry.value.elements()) columns.push_back(column.text());
        written["columns"] = numbers_of(columns);
        continue;
      }
      const auto& field = entry.value.text();
      const bool is_beyond = field.starts_with(beyond);
      written[is_beyond ? "beyond" : "match"].push_back(OrderedJson::array(
          {number_of(entry.key), is_beyond ? field.substr(beyond.size()) : field}));
    }
  }

  /// Leader = { "-1" = "none" }
  OrderedJson words() {
    OrderedJson all = OrderedJson::array();
    if (const auto* columns = table_.value("words")) {
      for (const auto& column : columns->entries()) {
        for (const auto& word : column.value.entries())
          all.push_back(OrderedJson::array({number_of(column.key), word.key, word.value.text()}));
      }
    }
    return all;
  }

  /// HOST = "/"
  OrderedJson before() {
    OrderedJson all = OrderedJson::array();
    if (const auto* columns = table_.value("before")) {
      for (const auto& column : columns->entries())
        all.push_back(OrderedJson::array({number_of(column.key), column.value.text()}));
    }
    return all;
  }

  /// The words of the texts in a section, by column: TOPIC = "partition before -".
  template <class Read>
  void each_of(const std::string& section, std::size_t words, Read read) {
    const auto* columns = table_.value(section);
    if (columns == nullptr) return;
    for (const auto& entry : columns->entries()) {
      std::vector<std::string> said;
      for (std::string_view rest = entry.value.text(); !rest.empty();) {
        const auto end = std::min(rest.find(' '), rest.size());
        said.emplace_back(rest.substr(0, end));
        rest.remove_prefix(std::min(end + 1, rest.size()));
      }
      if (said.size() != words) {
        table_.fail(section, format("{}: expected {} words, found \"{}\"", entry.key, words,
                                    entry.value.text()));
        continue;
      }
      read(number_of(entry.key), said);
    }
  }

  OrderedJson computed() {
    using Words = std::vector<std::string>;
    OrderedJson all = OrderedJson::array();
    each_of("cut", 3, [&](std::size_t column, const Words& said) {  // partition before -
      all.push_back(
          {{"column", column}, {"cut", number_of(said[0])}, {"at", said[2]}, {"side", said[1]}});
    });
    each_of("look-up", 4,
            [&](std::size_t column, const Words& said) {  // partitions HW by partition
              all.push_back({{"column", column},
                             {"look_up", said[0]},
                             {"value", said[1]},
                             {"by", number_of(said[3])}});
            });
    each_of("minus", 3, [&](std::size_t column, const Words& said) {  // END - CURRENT
      all.push_back({{"column", column},
                     {"minus", OrderedJson::array({number_of(said[0]), number_of(said[2])})}});
    });
    return all;
  }

  /// "Topic: <Topic>" as parts; `<before|column!>` has something before the value, and the value as
  /// JSON. Columns of another view stay names.
  OrderedJson parts_of(std::string_view text, bool is_of_other_view = false) {
    OrderedJson parts = OrderedJson::array();
    while (!text.empty()) {
      const auto begin = std::min(text.find('<'), text.size());
      if (begin > 0) parts.push_back(text.substr(0, begin));
      text.remove_prefix(begin);
      if (text.empty()) break;
      const auto end = std::min(text.find('>'), text.size());
      auto column = text.substr(1, end - 1);
      text.remove_prefix(std::min(end + 1, text.size()));
      const auto bar = column.find('|');
      const auto before =
          bar == std::string_view::npos ? std::string_view() : column.substr(0, bar);
      if (bar != std::string_view::npos) column.remove_prefix(bar + 1);
      const bool is_json = column.ends_with('!');
      if (is_json) column.remove_suffix(1);
      const std::string name(column);
      parts.push_back(
          {{"column", is_of_other_view ? OrderedJson(name) : OrderedJson(number_of(name))},
           {"before", before},
           {"json", is_json}});
    }
    return parts;
  }

  OrderedJson print() {
    auto print = table_.table("print");
    if (!print) return nullptr;
    const auto as = print->choice("as", {"lines", "columns", "box"}, "columns");
    OrderedJson written{{"as", as}};
    if (as == "lines") {
      written["line"] = parts_of(print->text("line"));
      written["between"] = print->text("between", "\n");
      written["groups"] = nullptr;
      if (auto groups = print->table("groups")) {
        written["groups"] = {{"view", groups->required_text("view")},
                             {"by", number_of(groups->required_text("by"))},
                             {"head", parts_of(groups->text("head"), true)},
                             {"foot", parts_of(groups->text("foot"), true)}};
      }
      return written;
    }
    const auto shown = print->texts("shown");
    written["shown"] =
        shown == std::vector<std::string>{"*"} ? OrderedJson(shown) : numbers_of(shown);
    const auto split = print->text("split");
    written["split"] = split.empty() ? OrderedJson(-1) : OrderedJson(number_of(split));
    OrderedJson widths = OrderedJson::array();
    if (const auto* list = print->value("widths")) {
      for (const auto& width : list->elements()) widths.push_back(width.integer());
    }
    written["widths"] = std::move(widths);
    return written;
  }

  OrderedJson open() {
    auto open = table_.table("open");
    if (!open) return nullptr;
    return {{"command", parts_of(open->text("command"))}, {"text", parts_of(open->text("text"))}};
  }

  OrderedJson figure() {
    auto figure = table_.table("figure");
    if (!figure) return nullptr;
    return {{"name", figure->required_text("name")},
            {"about", figure->required_text("about")},
            {"sum", number_of(figure->required_text("sum"))},
            {"by", number_of(figure->required_text("by"))},
            {"per_second", figure->boolean("per_second", false)}};
  }

  TableReader& table_;
  std::set<std::string>& kinds_;
  std::vector<std::string> columns_;
};

/// Names of other views' columns become their numbers, now that all are known.
void settle_names(OrderedJson& views, Problems& problems) {
  const auto columns_of = [&views, &problems](const std::string& name) -> OrderedJson {
    for (const auto& view : views) {
      if (view.at("name") == name) return view.at("columns");
    }
    problems.add({}, format("there is no view \"{}\"", name));
    return OrderedJson::array();
  };
  const auto settle = [&problems](OrderedJson& column, const OrderedJson& columns) {
    const auto at = std::find(columns.begin(), columns.end(), column);
    if (at == columns.end())
      problems.add({}, format("no view has a column {}", printed_json(column)));
    column = at - columns.begin();
  };
  for (auto& view : views) {
    for (auto& computed : view.at("computed")) {
      if (computed.contains("look_up"))
        settle(computed.at("value"), columns_of(computed.at("look_up")));
    }
    if (!view.at("print").is_object() || !view.at("print").contains("groups")) continue;
    auto& groups = view.at("print").at("groups");
    if (groups.is_null()) continue;
    const auto columns = columns_of(groups.at("view"));
    for (const auto* template_name : {"head", "foot"}) {
      for (auto& part : groups.at(template_name)) {
        if (part.is_object()) settle(part.at("column"), columns);
      }
    }
  }
}

}  // namespace

Result<report::PageViews> read_views(std::string_view toml) {
  report::PageViews views;
  Problems problems("views.toml");
  OrderedJson all = OrderedJson::array();
  const auto document = parse_document(toml, problems);
  if (document) {
    TableReader root(*document, "", problems);
    for (auto& kind : root.texts("ends_with_node")) views.ends_with_node.insert(std::move(kind));
    for (auto& view : root.tables("view")) all.push_back(ViewReader(view, views.kinds).read());
    settle_names(all, problems);
  }
  if (!problems.empty()) return Error{ErrorCode::invalid_argument, problems.to_text()};
  views.json = printed_json(all);
  return views;
}

report::PageViews views_of(const Kit& kit) {
  auto views = read_views(kit.views());
  return views ? std::move(*views) : report::PageViews{};
}

report::PageViews views_for(const std::string& scenario_toml, const Catalog& catalog) {
  Problems problems("scenario.toml");
  const auto document = parse_document(scenario_toml, problems);
  if (!document) return {};
  TableReader root(*document, "", problems);
  const auto* kit = choose_kit(root, catalog);
  return kit != nullptr ? views_of(*kit) : report::PageViews{};
}

}  // namespace logquake::scenario
