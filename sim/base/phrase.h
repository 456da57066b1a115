// A message for people: a template and its arguments, so that it can be translated last.
#pragma once

#include <compare>
#include <concepts>
#include <iosfwd>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/base/format.h"
#include "sim/base/time.h"

namespace logquake {

/// A phrase reads as its English text wherever a string is expected. The English template is also
/// the key of its translations in reports/locales:
///
///     Phrase("broker {} was elected {} after {}", broker, 3s, Phrase("the power loss"))
///
/// The type of an argument decides how it is translated. A phrase, a string literal and a Duration
/// are translated. A std::string, a number and any other value stay as they are.
class Phrase {
  template <class>
  using Placeholder = std::string_view;

 public:
  Phrase() = default;
  /// Takes a template without arguments.
  Phrase(const char* constant) : text_(constant), is_constant_(true) {}  // NOLINT(*-explicit-*)
  /// Takes text that is never translated, such as a name or the error message of a server.
  Phrase(std::string verbatim) : text_(std::move(verbatim)) {}  // NOLINT(*-explicit-*)
  explicit Phrase(std::string_view verbatim) : text_(verbatim) {}
  template <class First, class... Rest>
  [[gnu::noinline]] explicit Phrase(FormatText<Placeholder<First>, Placeholder<Rest>...> pattern,
                                    const First& first, const Rest&... rest)
      : Phrase(filled(view_of(pattern), {of(first), of(rest)...})) {}

  /// Takes a template without arguments from a table or from a lesson's file.
  static Phrase translatable(std::string_view constant);
  /// Takes a template that is only known at run time. Throws fmt::format_error if it is malformed.
  static Phrase filled(std::string_view pattern, std::vector<Phrase> arguments);

  /// Returns the same phrase with another English spelling, such as a plural or a capital.
  Phrase spelt(std::string english) const;

  const std::string& text() const { return text_; }
  bool empty() const { return text_.empty(); }
  operator const std::string&() const { return text_; }  // NOLINT(*-explicit-*)
  operator std::string_view() const { return text_; }    // NOLINT(*-explicit-*)

  /// Returns the template, which is empty for verbatim text.
  std::string_view pattern() const;
  std::span<const Phrase> arguments() const;

  /// Appends `more`, which is translated by itself.
  template <class T>
  Phrase& operator+=(const T& more) {
    return append(of(more));
  }
  template <class Left, class Right>
  requires std::same_as<Left, Phrase> || std::same_as<Right, Phrase>
  friend Phrase operator+(const Left& left, const Right& right) {
    return of(left).append(of(right));
  }

  /// Phrases compare by their English text.
  template <std::convertible_to<std::string_view> Text>
  bool operator==(const Text& other) const {
    return std::string_view(text_) == std::string_view(other);
  }
  template <std::convertible_to<std::string_view> Text>
  std::strong_ordering operator<=>(const Text& other) const {
    return std::string_view(text_) <=> std::string_view(other);
  }
  bool operator==(const Phrase& other) const { return text_ == other.text_; }
  std::strong_ordering operator<=>(const Phrase& other) const { return text_ <=> other.text_; }
  friend std::ostream& operator<<(std::ostream& out, const Phrase& phrase);

 private:
  struct Template;

  static std::string_view view_of(fmt::string_view pattern) {
    return {pattern.data(), pattern.size()};
  }
  static Phrase of(const Phrase& phrase) { return phrase; }
  static Phrase of(const char* constant) { return constant; }
  static Phrase of(const std::string& verbatim) { return verbatim; }
  static Phrase of(Duration duration);
  template <class T>
  static Phrase of(const T& value) {
    if constexpr (std::is_convertible_v<T, Duration>) {
      return of(Duration(value));
    } else {
      return logquake::format("{}", value);
    }
  }
  Phrase& append(Phrase more);

  std::string text_;
  std::shared_ptr<const Template> template_;
  bool is_constant_ = false;  // Invariant: if this is set, text_ is the template.
};

/// Returns "a, b, c".
Phrase joined(std::span<const Phrase> parts, const Phrase& between = ", ");

/// Returns the English text of each phrase.
std::vector<std::string> texts_of(std::span<const Phrase> phrases);
/// Returns each text as a phrase that is never translated.
std::vector<Phrase> verbatim(std::span<const std::string> texts);

}  // namespace logquake

// Range algorithms compare a phrase with a string only if the two have a common type.
template <>
struct std::common_type<logquake::Phrase, std::string> : std::type_identity<logquake::Phrase> {};
template <>
struct std::common_type<std::string, logquake::Phrase> : std::type_identity<logquake::Phrase> {};

template <>
struct fmt::formatter<logquake::Phrase> : fmt::formatter<std::string_view> {
  template <class Context>
  auto format(const logquake::Phrase& phrase, Context& context) const {
    return fmt::formatter<std::string_view>::format(phrase.text(), context);
  }
};
