// Texts of a scenario that stand in files of their own: server.properties, schema.sql, source.json.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/document/problems.h"
#include "harness/document/value.h"

namespace logquake::scenario {

/// How long such a text may be. Chosen: a dump of a database; a scenario itself is far shorter.
inline constexpr std::size_t most_text_bytes = std::size_t{32} << 20;

/// The journal of a served platform always has a file of its own, and may be longer.
inline constexpr std::string_view journal_key = "journal";
inline constexpr std::string_view journal_file = "journal.txt";
inline constexpr std::size_t most_journal_bytes = std::size_t{128} << 20;  // chosen: fits a replay

/// Puts the texts of the files that the document names where it names them, so that it is whole:
/// its hash, its runs and its run directories then have them. Names are relative to the folder of
/// `problems.file()`. `keys` are paths, "*" stands for each element: "database.*.sql" may be
/// `sql = "schema.sql"` or `sql_file = "schema.sql"`. Where the elements of a list have one such
/// key, the list may be of file names: `connector = ["source.json", "sink.json"]`. A file that
/// cannot be read is a problem, and its text empty.
void read_text_files(Value& document, const std::vector<std::string>& keys, Problems& problems);

/// One such file, in UTF-8 with plain line ends. Otherwise `problems` says why not.
std::optional<std::string> read_plain_text(const std::string& file, Problems& problems,
                                           std::size_t most_bytes = most_text_bytes);

/// The other way round, for a document that is to be written and read again: takes out the texts
/// that are too long to stand in it, and names their files there instead: "database-1.sql", with
/// `prefix` before it. Returns the names and the texts.
std::vector<std::pair<std::string, std::string>> take_long_texts(
    Value& document, const std::vector<std::string>& keys, const std::string& prefix = {});

/// The files that the document names by keys such as `sql_file`.
std::vector<std::string> files_named_in(const Value& document);

}  // namespace logquake::scenario
