#include "commands/cli/output.h"

#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <string>

#include "reports/machine/github_annotations.h"
#include "reports/plain_text.h"

namespace logquake::scenario {
namespace {

int first_output_error = 0;  // later calls overwrite errno

void write_unescaped(std::FILE* stream, std::string_view text) {
  const bool is_written =
      std::fwrite(text.data(), 1, text.size(), stream) == text.size() && std::fflush(stream) == 0;
  if (!is_written && stream == stdout && first_output_error == 0) first_output_error = errno;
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

bool is_output_whole() {
  if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return true;
  if (first_output_error != 0) errno = first_output_error;
  return false;
}

}  // namespace logquake::scenario
