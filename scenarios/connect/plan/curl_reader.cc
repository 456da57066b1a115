#include "scenarios/connect/plan/curl_reader.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "models/connect/registry/schema_registry.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using kafka::tools::ShellProblem;
using kafka::tools::TypedCommand;

struct CurlOption {
  std::string_view name;
  char letter;
};
constexpr auto curl_options = std::to_array<CurlOption>({{"request", 'X'},
                                                         {"header", 'H'},
                                                         {"data", 'd'},
                                                         {"data-binary", 'd'},
                                                         {"data-raw", 'd'},
                                                         {"json", 'J'},
                                                         {"url", 'U'},
                                                         {"include", 'i'},
                                                         {"fail", 'f'},
                                                         {"silent", 's'},
                                                         {"show-error", 'S'},
                                                         {"location", 'L'},
                                                         {"verbose", 'v'}});
constexpr std::string_view letters_with_value = "XHdJU";

class CurlReader {
 public:
  explicit CurlReader(const TypedCommand& command) : command_(command) {}

  CurlCall read() && {
    call_.problem = read_words();
    return std::move(call_);
  }

 private:
  std::optional<ShellProblem> read_words() {
    const auto& words = command_.words;
    for (std::size_t at = 0; at < words.size(); ++at) {
      const auto& [word, offset] = words[at];
      std::string letters = word.starts_with('-') ? word.substr(1) : "U" + word;
      const bool is_long = word.starts_with("--");
      if (is_long) {
        const auto* known = std::ranges::find(curl_options, word.substr(2), &CurlOption::name);
        letters = known == curl_options.end() ? '?' : known->letter;
      }
      const auto valued = std::min(letters.find_first_of(letters_with_value), letters.size());
      if (letters.find_first_not_of("ifsSLv") < valued)
        return ShellProblem{offset, format("curl {} is not modelled", word)};
      call_.shows_head |= letters.find('i') < valued;
      call_.fails |= letters.find('f') < valued;
      if (valued == letters.size()) continue;
      std::string value = letters.substr(valued + 1);
      if (value.empty() && ++at == words.size())
        return ShellProblem{offset, format("curl {} needs a value", word)};
      if (auto why = take(letters[valued], value.empty() ? words[at].text : value))
        return ShellProblem{words[at].offset, std::move(*why)};
    }
    if (call_.host.empty()) return ShellProblem{command_.offset, "curl needs a URL"};
    if (call_.request.method.empty())
      call_.request.method = call_.request.body.empty() ? "GET" : "POST";
    return std::nullopt;
  }

  /// Why not.
  std::optional<std::string> take(char letter, const std::string& value) {
    const std::string small = lower_case(value);
    if (letter == 'X') call_.request.method = value;
    if (letter == 'J' ||
        (letter == 'H' && small.starts_with("content-type") && small.find("json") != small.npos))
      call_.says_json = true;
    if (letter == 'U') return take_url(value);
    if (letter != 'd' && letter != 'J') return std::nullopt;
    const auto file = command_.files.find(value.substr(value.starts_with('@') ? 1 : 0));
    if (value == "@-") {
      call_.request.body = logquake::joined(command_.input, "\n");
    } else if (!value.starts_with('@')) {
      call_.request.body = value;
    } else if (file != command_.files.end()) {
      call_.request.body = file->second;
    } else {
      return format("there is no file {0}: write it first, with cat > {0} <<EOF", value.substr(1));
    }
    return std::nullopt;
  }

  std::optional<std::string> take_url(std::string_view url) {
    if (!call_.host.empty()) return format("expected one URL, found also \"{}\"", url);
    if (const auto scheme = url.find("://"); scheme != url.npos) url.remove_prefix(scheme + 3);
    const std::string_view place = url.substr(0, url.find('/'));
    call_.request.path = place.size() < url.size() ? url.substr(place.size()) : "/";
    call_.host = place.substr(0, place.find(':'));
    call_.is_for_registry = place.ends_with(format(":{}", connect::registry_port)) ||
                            call_.request.path.starts_with("/subjects");
    return std::nullopt;
  }

  const TypedCommand& command_;
  CurlCall call_;
};

}  // namespace

CurlCall read_curl(const TypedCommand& command) { return CurlReader(command).read(); }

}  // namespace logquake::scenario
