// The full text of the numbered clauses: the pages of docs/spec, as they stand beside the library's
// scenarios.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::scenario {

struct RuleBookEntry {
  std::string asked;    // "K-API-3": as somebody looked it up
  std::string clause;   // "K-API-3a"
  std::string page;     // "kafka.md"
  std::string section;  // "8.1 Replication and log"
  std::string text;
};

/// Where the pages are, seen from the library's folders: ../spec of an installed program,
/// ../../docs/spec of a source tree. Nothing where neither is there.
std::optional<std::string> rule_book_folder(const std::vector<std::string>& library_folders);

/// The clause's summary in the folder's clauses.md; empty if it has none.
std::string sentence_of(const std::string& folder, std::string_view clause);

/// The word's definition in the folder's glossary.md; empty if it has none.
std::string meaning_of(const std::string& folder, std::string_view word);

/// These clauses, or each of their lettered parts: "K-API-3" is K-API-3a to K-API-3e. In the order
/// of the pages.
std::vector<RuleBookEntry> look_up(const std::string& folder,
                                   const std::vector<std::string>& clauses);

/// The clauses that a list names: "K-INV-2, 10, 11" and "Z-INV-2 to 5", up to the first colon or
/// the end.
std::vector<std::string> clauses_in(std::string_view list);

}  // namespace logquake::scenario
