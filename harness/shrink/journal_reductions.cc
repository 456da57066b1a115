#include "harness/shrink/journal_reductions.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "harness/document/text_files.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class JournalCuts {
 public:
  explicit JournalCuts(const Journal& journal) : journal_(journal) {
    for (const auto& entry : journal.entries) {
      if (entry.kind == Kind::opens) connections_.push_back(entry.connection);
      if (entry.kind == Kind::sends) sendings_[entry.connection].push_back(&entry);
    }
  }

  std::vector<Reduction> all() && {
    drop_connections();
    for (const auto& fault : journal_.entries) {
      if (fault.kind != Kind::fault) continue;
      add(format("drops \"{}\"", fault.text), format("journal fault {}", fault.at.count()),
          [&fault](const JournalEntry& entry) { return &entry == &fault; });
    }
    drop_last_words();
    return std::move(found_);
  }

 private:
  using Kind = JournalEntry::Kind;

  void add(std::string sentence, std::string subject,
           const std::function<bool(const JournalEntry&)>& is_dropped) {
    // Each holds a whole journal. The most ambitious come first, and the others in a later round.
    constexpr std::size_t most_bytes = std::size_t{512} << 20;
    if (bytes_ > most_bytes) return;
    auto text = text_of_journal(Journal{journal_.seed, journal_.clock});
    for (const auto& entry : journal_.entries) {
      if (!is_dropped(entry)) text += journal_line(entry);
    }
    bytes_ += text.size();
    found_.push_back({.aspect = Aspect::load,
                      .sentence = std::move(sentence),
                      .subject = std::move(subject),
                      .plan = std::nullopt,
                      .changes = {{std::string(journal_key), Value::of_text(std::move(text))}}});
  }

  /// Halves, quarters and so on.
  void drop_connections() {
    std::ranges::sort(connections_);
    for (auto size = connections_.size(); size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
      for (std::size_t begin = 0; begin < connections_.size(); begin += size) {
        const auto first = connections_[begin];
        const auto last = connections_[std::min(begin + size, connections_.size()) - 1];
        const auto which =
            first == last ? format("client {}", first) : format("clients {} to {}", first, last);
        add("drops " + which, "journal " + which, [first, last](const JournalEntry& entry) {
          return entry.kind < Kind::fault && entry.connection >= first && entry.connection <= last;
        });
      }
    }
  }

  /// Only from the end: bytes out of the middle would leave half a request.
  void drop_last_words() {
    for (const auto& [connection, sent] : sendings_) {
      for (auto dropped = sent.size() / 2; dropped > 0; dropped /= 2) {
        const JournalEntry* first = sent[sent.size() - dropped];
        add(format("drops the last {} of {} inputs from client {}", dropped, sent.size(),
                   connection),
            format("journal client {} from {}", connection, sent.size() - dropped),
            [first](const JournalEntry& entry) {
              return entry.kind == Kind::sends && entry.connection == first->connection &&
                     &entry >= first;
            });
      }
    }
  }

  const Journal& journal_;
  std::vector<std::int64_t> connections_;
  std::map<std::int64_t, std::vector<const JournalEntry*>> sendings_;
  std::vector<Reduction> found_;
  std::size_t bytes_ = 0;
};

}  // namespace

std::vector<Reduction> journal_reductions(const Scenario& scenario) {
  return scenario.journal ? JournalCuts(*scenario.journal).all() : std::vector<Reduction>{};
}

}  // namespace logquake::scenario
