#include "harness/scenario/covers_table.h"

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "harness/document/document_secrets.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// Each is a text, or a table with `text` and what it is about.
std::vector<Value> covers_entries(const Value& document, std::string_view key) {
  const auto* table = document.find(covers_key);
  const auto* list = table == nullptr ? nullptr : table->find(key);
  if (list == nullptr) return {};
  return list->is(Value::Kind::list) ? list->elements() : std::vector{*list};
}

std::string field_of_entry(const Value& entry, std::string_view key) {
  if (const auto* field = entry.find(key)) return field->text();
  return key == "text" ? entry.text() : "";
}

std::vector<std::string> covers_texts(const Value& document, std::string_view key) {
  std::vector<std::string> texts;
  for (const auto& entry : covers_entries(document, key))
    texts.push_back(field_of_entry(entry, "text"));
  return texts;
}

void add_covers_texts(Value& document, const std::string& key,
                      const std::vector<std::string>& more) {
  if (more.empty()) return;
  auto texts = covers_texts(document, key);
  auto entries = covers_entries(document, key);
  for (const auto& text : more) {
    if (!contains(texts, text)) entries.push_back(Value::of_text(texts.emplace_back(text)));
  }
  if (document.find(covers_key) == nullptr) document.set(std::string(covers_key), Value());
  document.find(covers_key)->set(key, Value::of_list(std::move(entries)));
}

bool is_confirmed(const Value& document, const std::string& gap) {
  return std::ranges::any_of(covers_texts(document, "confirmed"), [&gap](const std::string& words) {
    return !words.empty() && gap.find(words) != std::string::npos;
  });
}

std::vector<Value> open_gaps(const Value& document, std::string_view key) {
  auto entries = covers_entries(document, key);
  std::erase_if(entries, [&](const Value& each) {
    return is_confirmed(document, field_of_entry(each, "text"));
  });
  return entries;
}

bool is_gap(const Value& entry) {
  const auto is_text = [](const Value& each) { return each.is(Value::Kind::text); };
  const auto are_texts = [&](const Value& list) {
    return list.is(Value::Kind::list) && std::ranges::all_of(list.elements(), is_text);
  };
  const auto is_known = [&](const auto& field) {
    if (field.key == "reads") return are_texts(field.value);
    if (field.key == "alternatives")
      return field.value.is(Value::Kind::list) &&
             std::ranges::all_of(field.value.elements(), are_texts);
    return is_text(field.value) &&
           (field.key == "text" || field.key == "part" || field.key == "setting");
  };
  return is_text(entry) ||
         (entry.find("text") != nullptr && std::ranges::all_of(entry.entries(), is_known));
}

void mark_guess(const Value& entry, report::PipelineView& pipeline) {
  const auto name = field_of_entry(entry, "part");
  const auto setting = field_of_entry(entry, "setting");
  for (auto& part : pipeline.parts) {
    if (name.empty() || (part.name != name && part.host != name)) continue;
    part.is_guessed |= setting.empty();
    // "default.replication.factor" and "producer.acks" are spellings at another level.
    for (auto& each : part.settings)
      each.is_guessed |= setting == each.name || setting == "default." + each.name ||
                         setting == "producer." + each.name || setting == "consumer." + each.name;
  }
}

void add_skipped(const Value& entry, report::PipelineView& pipeline) {
  const auto add = [&pipeline](const std::string& name, bool is_store) {
    const bool is_new = std::ranges::count(pipeline.parts, name, &report::PipelinePart::name) == 0;
    if (is_new) pipeline.parts.push_back({.name = name, .is_store = is_store, .is_skipped = true});
    return is_new;
  };
  const auto name = field_of_entry(entry, "part");
  if (name.empty() || !add(name, false) || entry.find("reads") == nullptr) return;
  for (const auto& store : entry.find("reads")->elements()) {
    add(store.text(), true);
    pipeline.arrows.push_back({store.text(), name});
  }
}

}  // namespace

void check_covers(TableReader& root) {
  auto table = root.table(covers_key);
  if (!table) return;
  for (const auto* key : {"files", "confirmed", "notices"}) static_cast<void>(table->texts(key));
  for (const auto* key : {"guessed", "left_out"}) {
    static_cast<void>(table->value(key));
    for (const auto& entry : covers_entries(root.table_value(), key)) {
      if (!is_gap(entry))
        root.problems().add(entry.place,
                            Phrase("covers.{}: expected a text, or a table with `text` and "
                                   "optionally `part`, `setting` and the list `reads`",
                                   key));
    }
  }
}

std::vector<std::string> files_read(const Problems& problems) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const auto real = [&ignored](const fs::path& path) {
    return fs::weakly_canonical(fs::absolute(path, ignored), ignored);
  };
  const auto folder = real(fs::absolute(problems.file(), ignored).parent_path());
  std::vector<std::string> files;
  for (const auto& path : problems.files()) {
    auto file = real(path).lexically_relative(folder).string();
    if (!contains(files, file)) files.push_back(std::move(file));
  }
  return files;
}

void record_left_out(Scenario& scenario, const Problems& problems) {
  add_covers_texts(scenario.document, "left_out", problems.left_out());
}

void record_notices(Scenario& scenario, const Problems& problems) {
  auto known = covers_texts(scenario.document, "left_out");
  std::ranges::move(covers_texts(scenario.document, "guessed"), std::back_inserter(known));
  std::vector<std::string> texts;
  for (const auto& each : problems.notices()) {
    const auto repeats = [&each](const std::string& gap) {
      return gap.ends_with(each.message.text());
    };
    if (!each.cause.is_informative && std::ranges::none_of(known, repeats))
      texts.push_back(each.message);
  }
  // A saved copy has those of its original, which the user may have corrected since.
  if (auto* table = scenario.document.find(covers_key)) table->remove("notices");
  add_covers_texts(scenario.document, "notices", texts);
}

void record_covers(Scenario& scenario, Problems& problems) {
  const auto files = files_read(problems);
  for (const auto& file : files) {
    if (file.starts_with("../") && scenario.document.find(covers_key) != nullptr)
      problems.inform({}, format("reads {}, which is outside the project; reports and stored runs "
                                 "can contain its text",
                                 file));
  }
  // A stored copy names the files of its original.
  if (covers_texts(scenario.document, "files").empty())
    add_covers_texts(scenario.document, "files", files);
  record_left_out(scenario, problems);
  record_notices(scenario, problems);
  if (files.empty()) return;  // the scenario's own defaults are no guesses
  for (const auto& part : scenario.setup->pipeline_view(scenario.document).parts) {
    for (const auto& each : part.settings) {
      if (each.is_guessed)
        add_covers_texts(
            scenario.document, "guessed",
            {format("{}={} for {}: {}", each.name, each.value, part.name, each.origin)});
    }
  }
}

report::Covers covers_of(const Scenario& scenario) {
  const auto& document = scenario.document;
  report::Covers covers{covers_texts(document, "files"), covers_texts(document, "guessed"),
                        covers_texts(document, "left_out"), covers_texts(document, "notices")};
  for (auto* gaps : {&covers.guessed, &covers.left_out, &covers.notices})
    std::erase_if(*gaps, [&](const auto& gap) { return is_confirmed(document, gap); });
  if (covers.has_gaps()) {
    const auto secrets = secrets_of(document);
    for (auto* gaps : {&covers.guessed, &covers.left_out, &covers.notices}) {
      for (auto& gap : *gaps) gap = secrets.hide(gap);
    }
  }
  if (covers.files.empty()) covers.files.emplace_back(report::no_other_file);
  return covers;
}

std::vector<OpenGuess> guesses_with_alternatives(const Scenario& scenario) {
  std::vector<OpenGuess> all;
  for (const auto& entry : open_gaps(scenario.document, "guessed")) {
    const auto* lists = entry.find("alternatives");
    if (lists == nullptr || lists->elements().empty()) continue;
    auto& guess = all.emplace_back(OpenGuess{field_of_entry(entry, "text")});
    for (const auto& list : lists->elements()) {
      auto& sets = guess.alternatives.emplace_back();
      for (const auto& set : list.elements()) sets.push_back(set.text());
    }
  }
  return all;
}

report::PipelineView pipeline_of(const Scenario& scenario) {
  const auto& document = scenario.document;
  auto pipeline = scenario.setup->pipeline_view(document);
  for (const auto& entry : open_gaps(document, "guessed")) mark_guess(entry, pipeline);
  for (const auto& entry : open_gaps(document, "left_out")) add_skipped(entry, pipeline);
  const auto hide = [secrets = secrets_of(document)](auto&... texts) {
    ((texts = secrets.hide(texts)), ...);
  };
  for (auto& part : pipeline.parts) {
    hide(part.name, part.host);
    for (auto& each : part.settings) hide(each.value, each.origin);
  }
  for (auto& arrow : pipeline.arrows) hide(arrow.from, arrow.to, arrow.flow_from, arrow.flow_to);
  return pipeline;
}

}  // namespace logquake::scenario
