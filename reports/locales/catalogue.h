// The translations of one language, read from a gettext PO file.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/phrase.h"

namespace logquake::report {

class Catalogue {
 public:
  using Entries = std::map<std::string, std::string, std::less<>>;  // msgstr by msgid

  explicit Catalogue(std::string_view po_file);

  /// Returns the entries with that msgctxt. The templates of phrases have none.
  const Entries& entries(std::string_view context = {}) const;

  /// Returns the translation of `phrase`. A part whose template has none stays English.
  std::string render(const Phrase& phrase) const;

  /// Returns the templates that render() would show in English.
  std::vector<std::string> missing(const Phrase& phrase) const;

 private:
  std::map<std::string, Entries, std::less<>> contexts_;
};

/// Returns the catalogue of reports/locales/ko.po.
const Catalogue& korean();

}  // namespace logquake::report
