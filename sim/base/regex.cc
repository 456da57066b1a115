#include "sim/base/regex.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

#include <array>
#include <cstdint>

#include "sim/base/format.h"

namespace logquake {
namespace {

constexpr std::uint32_t most_steps = 1'000'000;  // chosen: some milliseconds
constexpr std::uint32_t deepest_brackets = 32;   // chosen: reading a pattern does recurse

PCRE2_SPTR code_units(std::string_view text) {
  return reinterpret_cast<PCRE2_SPTR>(text.empty() ? "" : text.data());
}

template <class Made>
auto owned(Made* made, void (*release)(Made*)) {
  return std::unique_ptr<Made, void (*)(Made*)>(made, release);
}

}  // namespace

struct Regex::Code {
  std::unique_ptr<pcre2_code, void (*)(pcre2_code*)> compiled;
};

Result<Regex> Regex::parse(std::string_view pattern, Case letters) {
  const auto context = owned(pcre2_compile_context_create(nullptr), pcre2_compile_context_free);
  pcre2_set_parens_nest_limit(context.get(), deepest_brackets);
  int error = 0;
  PCRE2_SIZE place = 0;
  const std::uint32_t options = PCRE2_UTF | (letters == Case::ignored ? PCRE2_CASELESS : 0U);
  auto compiled = owned(
      pcre2_compile(code_units(pattern), pattern.size(), options, &error, &place, context.get()),
      pcre2_code_free);
  if (compiled != nullptr) return Regex(std::make_shared<const Code>(Code{std::move(compiled)}));
  std::array<char, 256> why{};
  pcre2_get_error_message(error, reinterpret_cast<PCRE2_UCHAR*>(why.data()), why.size());
  return Error{ErrorCode::invalid_argument, format("{} at offset {}", why.data(), place)};
}

bool Regex::matches(std::string_view text) const { return search(text, true).has_value(); }

std::optional<Regex::Match> Regex::find_in(std::string_view text) const {
  return search(text, false);
}

std::optional<std::size_t> Regex::group_named(const std::string& name) const {
  const int number = pcre2_substring_number_from_name(code_->compiled.get(), code_units(name));
  return number < 0 ? std::nullopt : std::optional(static_cast<std::size_t>(number));
}

std::optional<Regex::Match> Regex::search(std::string_view text, bool is_whole) const {
  const pcre2_code* const compiled = code_->compiled.get();
  const auto found =
      owned(pcre2_match_data_create_from_pattern(compiled, nullptr), pcre2_match_data_free);
  const auto limits = owned(pcre2_match_context_create(nullptr), pcre2_match_context_free);
  pcre2_set_match_limit(limits.get(), most_steps);
  const std::uint32_t options = is_whole ? PCRE2_ANCHORED | PCRE2_ENDANCHORED : 0U;
  if (pcre2_match(compiled, code_units(text), text.size(), 0, options, found.get(), limits.get()) <
      0)
    return std::nullopt;
  const PCRE2_SIZE* const bounds = pcre2_get_ovector_pointer(found.get());
  Match match{.begin = bounds[0], .end = bounds[1], .groups = {}};
  for (std::size_t group = 0; group < pcre2_get_ovector_count(found.get()); ++group) {
    const auto begin = bounds[2 * group];
    match.groups.emplace_back(begin == PCRE2_UNSET
                                  ? std::string_view()
                                  : text.substr(begin, bounds[2 * group + 1] - begin));
  }
  return match;
}

}  // namespace logquake
