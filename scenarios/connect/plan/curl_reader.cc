#include "scenarios/connect/plan/curl_reader.h"

#include <array>
#include <optional>
#include <utility>

#include "models/connect/registry/schema_registry.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/curl_options.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using kafka::tools::ShellProblem;
using kafka::tools::TypedCommand;

constexpr auto curl_body_options =
    std::to_array<std::string_view>({"d", "data-binary", "data-raw", "json"});
constexpr auto other_modelled_curl_options =
    std::to_array<std::string_view>({"X", "H", "url", "i", "f", "s", "S", "L", "v"});

class CurlReader {
 public:
  explicit CurlReader(const TypedCommand& command) : command_(command) {}

  CurlCall read() && {
    call_.problem = read_words();
    return std::move(call_);
  }

 private:
  std::optional<ShellProblem> read_words() {
    std::vector<std::string> words;
    for (const auto& word : command_.words) words.push_back(word.text);
    for (const auto& option : shell::curl_options(words)) {
      const auto& [word, offset] = command_.words[option.word];
      if (!contains(curl_body_options, option.name) &&
          !contains(other_modelled_curl_options, option.name))
        return ShellProblem{offset, Phrase("curl {} is not modelled", word)};
      if (option.lacks_value) return ShellProblem{offset, Phrase("curl {} needs a value", word)};
      if (auto why = take(option.name, option.value))
        return ShellProblem{command_.words[option.value_word].offset, std::move(*why)};
    }
    if (call_.host.empty()) return ShellProblem{command_.offset, Phrase("curl needs a URL")};
    if (call_.request.method.empty())
      call_.request.method = call_.request.body.empty() ? "GET" : "POST";
    return std::nullopt;
  }

  /// Why not.
  std::optional<Phrase> take(const std::string& name, const std::string& value) {
    const std::string small = lower_case(value);
    call_.shows_head |= name == "i";
    call_.fails |= name == "f";
    if (name == "X") call_.request.method = value;
    if (name == "json" ||
        (name == "H" && small.starts_with("content-type") && small.find("json") != small.npos))
      call_.says_json = true;
    if (name == "url") return take_url(value);
    if (!contains(curl_body_options, name)) return std::nullopt;
    const auto file = command_.files.find(value.substr(value.starts_with('@') ? 1 : 0));
    if (value == "@-") {
      call_.request.body = logquake::joined(command_.input, "\n");
    } else if (!value.starts_with('@')) {
      call_.request.body = value;
    } else if (file != command_.files.end()) {
      call_.request.body = file->second;
    } else {
      return kafka::tools::no_such_file(value.substr(1));
    }
    return std::nullopt;
  }

  std::optional<Phrase> take_url(std::string_view url) {
    if (!call_.host.empty()) return Phrase("expected one URL, found also \"{}\"", url);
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
