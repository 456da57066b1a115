// Compares names without a call of memcmp.
#pragma once

#include <cstdint>
#include <cstring>
#include <string_view>
#include <type_traits>

namespace logquake {

namespace detail {

template <class Word>
[[gnu::always_inline]] inline Word word_at(const char* bytes) {
  Word word;
  std::memcpy(&word, bytes, sizeof word);
  return word;
}

template <class Word>
[[gnu::always_inline]] inline bool have_same_ends(std::string_view left, std::string_view right) {
  const auto last = left.size() - sizeof(Word);
  return word_at<Word>(left.data() + last) == word_at<Word>(right.data() + last) &&
         word_at<Word>(left.data()) == word_at<Word>(right.data());
}

}  // namespace detail

/// As `==`, but inline for 4 to 16 characters.
[[gnu::always_inline]] constexpr bool same_text(std::string_view left, std::string_view right) {
  if (std::is_constant_evaluated()) return left == right;
  const auto size = left.size();
  if (size != right.size()) return false;
  if (size >= 8 && size <= 16) return detail::have_same_ends<std::uint64_t>(left, right);
  if (size >= 4 && size < 8) return detail::have_same_ends<std::uint32_t>(left, right);
  return size == 0 || std::memcmp(left.data(), right.data(), size) == 0;
}

}  // namespace logquake
