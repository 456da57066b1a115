#include "harness/scenario/thread_reader.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "harness/document/document.h"
#include "harness/document/value.h"
#include "sim/base/check.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using report::KindAndWord;
using report::Thread;
using report::Threads;

bool is_of(const Value& value, Value::Kind kind) {
  return value.is(Value::Kind::list) && !value.elements().empty() &&
         std::all_of(value.elements().begin(), value.elements().end(),
                     [kind](const Value& element) { return element.is(kind); });
}

void add_naming(Thread& thread, const std::string& kind, const Value& fields) {
  report::Naming naming{.kind = kind, .fields = {}};
  for (const auto& field : fields.elements()) naming.fields.push_back(field.text());
  thread.named_by.push_back(std::move(naming));
}

void read_entry(Thread& thread, const Value::Entry& entry, Problems& problems) {
  const auto& value = entry.value;
  for (const auto& [name, truth] :
       {std::pair{"joins", &thread.joins}, std::pair{"hidden", &thread.hidden},
        std::pair{"hex", &thread.hex}}) {
    if (entry.key != name) continue;
    if (value.is(Value::Kind::boolean)) {
      *truth = value.boolean();
    } else {
      problems.add(value.place, Phrase("{}: expected true or false", entry.key));
    }
    return;
  }
  if (is_of(value, Value::Kind::text)) {
    add_naming(thread, entry.key, value);
  } else if (is_of(value, Value::Kind::list) &&
             std::all_of(value.elements().begin(), value.elements().end(),
                         [](const Value& one) { return is_of(one, Value::Kind::text); })) {
    for (const auto& one : value.elements()) add_naming(thread, entry.key, one);
  } else {
    problems.add(value.place, Phrase("{}: expected the fields that name a {}, found {}", entry.key,
                                     thread.name, found_phrase(value)));
  }
}

std::vector<KindAndWord> read_words(const Value& table, Problems& problems) {
  std::vector<KindAndWord> words;
  for (const auto& entry : table.entries()) {
    if (entry.value.is(Value::Kind::text)) {
      words.push_back({entry.key, entry.value.text()});
    } else {
      problems.add(entry.value.place,
                   Phrase("{}: expected a text, found {}", entry.key, found_phrase(entry.value)));
    }
  }
  return words;
}

}  // namespace

Threads read_threads(std::string_view toml, Problems& problems) {
  Threads threads;
  const auto document = parse_document(toml, problems);
  if (!document) return threads;
  for (const auto& entry : document->entries()) {
    if (!entry.value.is(Value::Kind::table)) {
      problems.add(entry.place, Phrase("{}: expected a table", entry.key));
    } else if (entry.key == "like_their_cause") {
      threads.like_their_cause = read_words(entry.value, problems);
    } else if (entry.key == "begins_anew") {
      threads.begins_anew = read_words(entry.value, problems);
    } else if (entry.key == "served_by") {
      threads.served_by = read_words(entry.value, problems);
    } else if (entry.key == "meanwhile") {
      threads.meanwhile = read_words(entry.value, problems);
    } else {
      Thread thread{.name = entry.key};
      for (const auto& each : entry.value.entries()) read_entry(thread, each, problems);
      threads.threads.push_back(std::move(thread));
    }
  }
  return threads;
}

Threads threads_in(std::string_view toml) {
  Problems problems("threads.toml");
  auto threads = read_threads(toml, problems);
  LOGQUAKE_CHECK(problems.empty(), "the threads of a kit are tested with it");
  return threads;
}

void add_threads(Threads& threads, const Threads& others) {
  const auto add = [](auto& list, const auto& more) {
    list.insert(list.end(), more.begin(), more.end());
  };
  add(threads.threads, others.threads);
  add(threads.like_their_cause, others.like_their_cause);
  add(threads.begins_anew, others.begins_anew);
  add(threads.served_by, others.served_by);
  add(threads.meanwhile, others.meanwhile);
}

}  // namespace logquake::scenario
