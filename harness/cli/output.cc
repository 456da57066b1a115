#include "harness/cli/output.h"

#include <unistd.h>

#include <cstdio>
#include <string>

#include "reports/machine/github_annotations.h"
#include "reports/plain_text.h"

namespace logquake::scenario {
namespace {

void write_unescaped(std::FILE* stream, std::string_view text) {
  std::fwrite(text.data(), 1, text.size(), stream);
  std::fflush(stream);
}

}  // namespace

void print(std::string_view text) { write_unescaped(stdout, report::terminal_escaped(text)); }

void print_report(std::string_view text) {
  if (::isatty(STDOUT_FILENO) != 1) return print(text);
  for (auto at = text.find("\033["); at != std::string_view::npos; at = text.find("\033[")) {
    const auto end = text.find_first_not_of("0123456789;", at + 2);
    if (end == std::string_view::npos || text[end] != 'm') break;
    print(text.substr(0, at));
    write_unescaped(stdout, text.substr(at, end + 1 - at));
    text.remove_prefix(end + 1);
  }
  print(text);
}

void print_error(std::string_view text) { write_unescaped(stderr, report::terminal_escaped(text)); }

void erase_status_line() { write_unescaped(stderr, "\r\033[K"); }

void print_github_annotations(const report::CampaignSummary& summary, bool to_standard_error) {
  write_unescaped(to_standard_error ? stderr : stdout, report::github_annotations(summary));
}

bool is_output_whole() { return std::fflush(stdout) == 0 && std::ferror(stdout) == 0; }

}  // namespace logquake::scenario
