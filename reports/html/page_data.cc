#include "reports/html/page_data.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "reports/html/deflate.h"
#include "reports/html/page_choice.h"
#include "reports/html/page_columns.h"
#include "reports/html/page_fields.h"
#include "reports/locales/catalogue.h"
#include "reports/plain_text.h"
#include "reports/story/older_texts.h"
#include "reports/story/page_templates.h"
#include "reports/story/timeline.h"
#include "reports/story/ways.h"
#include "sim/base/base64.h"
#include "sim/base/json_text.h"

namespace logquake::report {
namespace {

using Json = nlohmann::ordered_json;
using Form = PageColumns::Form;

std::int64_t microseconds(Instant at) {
  return std::chrono::floor<std::chrono::microseconds>(at.time_since_epoch()).count();
}

class Packer {
 public:
  Packer(const RunReport& report, const PageViews& views, const Ways& ways,
         const PageChoice& choice, const PageHead& head)
      : report_(report),
        views_(views),
        ways_(ways),
        choice_(choice),
        head_(head),
        lanes_(lay_out(report, {}, 0).nodes) {
    for (std::size_t at = 0; at < lanes_.size(); ++at)
      machines_.emplace(lanes_[at].name, static_cast<std::int64_t>(at));
  }

  PageData pack() {
    pack_facts();
    fields_.pack(columns_, texts_);
    pack_ways();
    pack_messages();
    const auto header = printed_json(header_json());
    std::string bytes;
    for (std::size_t at = 0; at < 4; ++at)
      bytes += static_cast<char>(header.size() >> (8 * at) & 0xff);
    const auto small = deflated(bytes + header + columns_.bytes());
    PageData data{.block = to_base64(view_of(small))};
    for (const auto* fact : choice_.facts) data.facts.push_back(fact->id);
    return data;
  }

 private:
  std::int64_t machine_of(const std::string& node) const {
    const auto at = machines_.find(node);
    return at == machines_.end() ? -1 : at->second;
  }

  /// The row of a fact, or -1 where the page has not got it.
  std::int64_t row_of(sim::EventId id) const {
    const auto& facts = choice_.facts;
    const auto at = std::lower_bound(
        facts.begin(), facts.end(), id,
        [](const sim::RecordedFact* fact, sim::EventId wanted) { return fact->id < wanted; });
    return at != facts.end() && (*at)->id == id ? at - facts.begin() : -1;
  }

  void pack_facts() {
    Numbers ids, times, machines, kinds, causes, sentences, subjects, states;
    for (const auto* fact : choice_.facts) {
      const auto [kind, fields] = fields_.add(*fact, views_.ends_with_node.count(fact->kind) > 0);
      const auto row = static_cast<std::int64_t>(ids.size());
      const auto cause = fact->cause < fact->id ? row_of(fact->cause) : -1;
      ids.push_back(fact->id.value());
      times.push_back(microseconds(fact->at));
      machines.push_back(machine_of(fact->node));
      kinds.push_back(static_cast<std::int64_t>(kind));
      causes.push_back(cause < 0 ? 0 : row - cause);
      // What has no sentence prints its fields, and the page does that itself.
      const bool has_sentence = !fact->sentence.starts_with(fact->kind + " ");
      sentences.push_back(has_sentence ? templates_.number_of(kind, fact->sentence, fields) : 0);
      subjects.push_back(templates_.number_of(kind, fact->subject, fields));
      // A machine has its own lane, so its states get no strip.
      const bool is_of_machine = subject_of(*fact).kind == sim::Subject::Kind::machine;
      states.push_back(is_of_machine ? 0 : templates_.number_of(kind, fact->state, fields));
    }
    columns_.add("fact.id", ids, Form::differences);
    columns_.add("fact.at", times, Form::differences);
    columns_.add("fact.machine", machines);
    columns_.add("fact.kind", kinds);
    columns_.add("fact.cause", causes);
    columns_.add("fact.sentence", sentences);
    columns_.add("fact.subject", subjects);
    columns_.add("fact.state", states);
  }

  /// Ways of one fact lead nowhere: the others are numbered anew.
  void pack_ways() {
    Numbers threads, names, counts, of_facts;
    for (const auto& way : ways_.all()) {
      const bool leads_on = way.facts.size() > 1 && !way.names.empty();
      way_numbers_.push_back(leads_on ? static_cast<std::int64_t>(names.size()) : -1);
      if (!leads_on) continue;
      threads.push_back(static_cast<std::int64_t>(way.names.front().thread_index));
      names.push_back(texts_.number_of(way.names.front().text()));
    }
    for (const auto* fact : choice_.facts) {
      const auto before = of_facts.size();
      for (const auto way : ways_.of(static_cast<std::size_t>(fact - report_.facts.data()))) {
        if (way_numbers_[way] >= 0) of_facts.push_back(way_numbers_[way]);
      }
      counts.push_back(static_cast<std::int64_t>(of_facts.size() - before));
    }
    columns_.add("way.thread", threads);
    columns_.add("way.name", names, Form::differences);
    columns_.add("fact.ways", counts);
    columns_.add("way.of", of_facts, Form::differences);
  }

  Json way_of(const std::vector<sim::EventId>& facts) const {
    const auto* way = ways_.with_most_of(facts);
    if (way == nullptr) return Json::array();
    const auto number = way_numbers_[static_cast<std::size_t>(way - ways_.all().data())];
    return number < 0 ? Json::array() : Json::array({number});
  }

  Json threads_json() const {
    Json out = Json::array();
    for (const auto& each : report_.threads.threads) out.push_back(each.name);
    return out;
  }

  void pack_messages() {
    Numbers ids, times, took, from, to, names, texts, answers, fates, connections;
    std::map<sim::EventId, std::int64_t> rows;  // what is lost has another's id: the first counts
    for (const auto* message : choice_.messages) {
      const auto row = static_cast<std::int64_t>(ids.size());
      const auto request = rows.find(message->answers);
      ids.push_back(message->id.value());
      times.push_back(microseconds(message->at));
      took.push_back(microseconds(message->at) - microseconds(message->sent));
      from.push_back(machine_of(message->from));
      to.push_back(machine_of(message->to));
      names.push_back(texts_.number_of(message->name));
      texts.push_back(texts_.number_of(message->text));
      answers.push_back(request == rows.end() ? 0 : row - request->second);
      fates.push_back(static_cast<std::int64_t>(message->fate));
      connections.push_back(static_cast<std::int64_t>(message->connection));
      rows.emplace(message->id, row);
    }
    columns_.add("message.id", ids, Form::differences);
    columns_.add("message.at", times, Form::differences);
    columns_.add("message.took", took);
    columns_.add("message.from", from);
    columns_.add("message.to", to);
    columns_.add("message.name", names);
    columns_.add("message.text", texts);
    columns_.add("message.answers", answers);
    columns_.add("message.fate", fates);
    columns_.add("message.connection", connections);
  }

  // ---- the header ----

  Json header_json() const {
    return {{"version", 1},
            {"language", head_.language},
            {"run", run_json()},
            {"lesson", lesson_json()},
            {"thinned", thinned_json()},
            {"machines", machines_json()},
            {"film", report_.film},
            {"texts", texts_.all()},
            {"kinds", kinds_json()},
            {"templates", templates_json()},
            {"views", parsed_json<Json>(views_.json)},
            {"threads", threads_json()},
            {"faults", faults_json()},
            {"promises", promises_json()},
            {"violations", violations_json()},
            {"anomalies", anomalies_json()},
            {"scopes", scopes_json()},
            {"columns", columns_json()}};
  }

  Json scopes_json() const {
    Json out = Json::array();
    for (const auto& flow : report_.flows) {
      for (const auto& scope : flow.scopes) out.push_back(scope);
    }
    return out;
  }

  Json run_json() const {
    return {{"scenario", report_.scenario},
            {"about", report_.about},
            {"seed", std::to_string(report_.seed)},
            {"name", report_.name},
            {"verdict", name_of(report_.verdict)},
            {"stop", report_.stop},
            {"title", {{"en", head_.title.text()}, {"ko", korean().render(head_.title)}}},
            {"settings", head_.settings},
            {"logquake", report_.version},
            {"command", report_.replay_command},
            {"end", microseconds(Instant(report_.simulated))},
            {"facts", report_.facts_stated},
            {"messages", std::ssize(report_.messages) + report_.messages_left_out}};
  }

  Json lesson_json() const {
    if (head_.lesson == nullptr) return nullptr;
    return parsed_json<Json>(
        json_of(*head_.lesson, [this](sim::EventId fact) { return row_of(fact); }));
  }

  Json thinned_json() const {
    if (!choice_.is_thinned) return nullptr;
    Json whole = Json::array();
    for (const auto& [from, to] : choice_.whole) {
      whole.push_back({std::max<std::int64_t>(microseconds(from), 0), microseconds(to)});
    }
    return {{"facts_left_out",
             std::ssize(report_.facts) - std::ssize(choice_.facts) + report_.facts_left_out},
            {"messages_left_out", std::ssize(report_.messages) - std::ssize(choice_.messages) +
                                      report_.messages_left_out},
            {"kept_whole", std::move(whole)}};
  }

  Json machines_json() const {
    constexpr std::string_view states[] = {"up", "frozen", "down"};
    Json out = Json::array();
    for (const auto& lane : lanes_) {
      Json spans = Json::array();
      for (const auto& span : lane.spans)
        spans.push_back({states[static_cast<std::size_t>(span.state)], microseconds(span.from)});
      out.push_back({{"name", lane.name}, {"group", lane.group}, {"spans", std::move(spans)}});
    }
    return out;
  }

  Json kinds_json() const {
    auto out = Json::array();
    for (const auto& kind : fields_.kinds()) {
      auto fields = Json::array();
      for (const auto& field : kind.fields)
        fields.push_back({{"name", field.name}, {"type", field.type}});
      out.push_back({{"name", kind.name},
                     {"level", static_cast<int>(kind.level)},
                     {"ends", kind.ends_with_node},
                     {"fields", std::move(fields)}});
    }
    return out;
  }

  Json templates_json() const {
    Json out = Json::array();
    for (const auto& parts : templates_.all()) {
      Json written = Json::array();
      for (const auto& part : parts) {
        if (const auto* text = std::get_if<std::string>(&part)) {
          written.push_back(*text);
          continue;
        }
        const auto& field = std::get<FieldPart>(part);
        const auto number = static_cast<std::int64_t>(field.field);
        written.push_back(field.is_hex ? -1 - number : number);
      }
      out.push_back(std::move(written));
    }
    return out;
  }

  Json faults_json() const {
    Json out = Json::array();
    for (const auto& fault : report_.faults) {
      out.push_back({{"sentence", fault.sentence},
                     {"ko", korean().render(fault.sentence)},
                     {"when", fault.when},
                     {"at", microseconds(fault.at)},
                     {"machine", machine_of(fault.node)},
                     {"fact", row_of(fault.fact)}});
    }
    return out;
  }

  Json promises_json() const {
    Json out = Json::array();
    for (const auto& promise : report_.promises) {
      out.push_back(
          {{"checker", promise.checker}, {"clause", promise.clause}, {"summary", promise.summary}});
    }
    return out;
  }

  Json rows_json(const std::vector<sim::EventId>& facts) const {
    Json out = Json::array();
    for (const auto id : facts) {
      if (const auto row = row_of(id); row >= 0) out.push_back(row);
    }
    return out;
  }

  Json violations_json() const {
    Json out = Json::array();
    for (const auto& violation : report_.violations) {
      out.push_back({{"checker", violation.checker},
                     {"clause", violation.clause},
                     {"message", violation.message},
                     {"detail", violation.detail},
                     {"at", microseconds(violation.at)},
                     {"facts", rows_json(violation.facts)},
                     {"ways", way_of(violation.facts)}});
    }
    return out;
  }

  Json anomalies_json() const {
    Json out = Json::array();
    for (const auto& anomaly : report_.anomalies) {
      out.push_back({{"checker", anomaly.checker},
                     {"clause", anomaly.clause},
                     {"message", anomaly.message},
                     {"count", anomaly.count},
                     {"facts", rows_json(anomaly.facts)},
                     {"ways", way_of(anomaly.facts)}});
    }
    return out;
  }

  Json columns_json() const {
    Json out = Json::array();
    for (const auto& column : columns_.columns()) {
      out.push_back({{"name", column.name},
                     {"count", column.count},
                     {"delta", column.form == Form::differences},
                     {"bytes", column.bytes}});
    }
    return out;
  }

  const RunReport& report_;
  const PageViews& views_;
  const Ways& ways_;
  const PageChoice& choice_;
  const PageHead& head_;
  std::vector<NodeLane> lanes_;
  std::map<std::string, std::int64_t, std::less<>> machines_;
  std::vector<std::int64_t> way_numbers_;  // by their place in Ways; -1: left out
  PageFields fields_;
  PageColumns columns_;
  PageTexts texts_;
  PageTemplates templates_;
};

}  // namespace

PageData page_data(const RunReport& report, const PageViews& views, std::size_t budget,
                   const PageHead& head) {
  constexpr int most_tries = 6;  // chosen: a stride of 32 times what seemed to be needed
  const Ways ways(report.facts, report.threads);
  auto packed = Packer(report, views, ways, whole_run(report), head).pack();
  if (packed.block.size() <= budget) return packed;
  auto stride = packed.block.size() / std::max<std::size_t>(budget, 1) + 1;
  Duration around = 5s;  // chosen: a fault's first consequences
  auto packed_items = report.facts.size() + report.messages.size();
  for (int tries = 0; tries < most_tries && packed.block.size() > budget; ++tries) {
    const auto choice = thinned_run(report, views.kinds, around, stride);
    const auto items = choice.facts.size() + choice.messages.size();
    // Views need every row of a table, so thinning hardly shrinks the page of a large dump.
    const bool is_futile = items > packed_items / 10 * 9 && packed.block.size() > budget / 4 * 5;
    if (!is_futile) {
      packed = Packer(report, views, ways, choice, head).pack();
      packed_items = items;
    }
    stride *= 2;
    around /= 2;
  }
  return packed;
}

}  // namespace logquake::report
