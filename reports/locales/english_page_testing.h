#pragma once

#include <string>
#include <string_view>

namespace logquake::report {

/// Returns the page without the elements that html_phrase() puts around translated texts.
inline std::string without_translations(std::string page) {
  constexpr std::string_view opening = "<span data-ko=\"";
  constexpr std::string_view closing = "</span>";
  for (auto at = page.find(opening); at != page.npos; at = page.find(opening, at)) {
    page.erase(at, page.find('>', at) + 1 - at);
    page.erase(page.find(closing, at), closing.size());
  }
  return page;
}

}  // namespace logquake::report
