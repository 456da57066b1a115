#include "sim/base/phrase.h"

#include <ostream>

namespace logquake {

struct Phrase::Template {
  std::string pattern;
  std::vector<Phrase> arguments;
};

Phrase Phrase::translatable(std::string_view constant) {
  Phrase phrase(constant);
  phrase.is_constant_ = true;
  return phrase;
}

Phrase Phrase::filled(std::string_view pattern, std::vector<Phrase> arguments) {
  if (arguments.empty()) return translatable(pattern);
  std::vector<fmt::basic_format_arg<fmt::format_context>> texts;
  texts.reserve(arguments.size());
  for (const auto& each : arguments)
    texts.push_back(fmt::format_args(fmt::make_format_args(each.text_)).get(0));
  Phrase phrase(fmt::vformat(pattern, {texts.data(), static_cast<int>(texts.size())}));
  phrase.template_ =
      std::make_shared<const Template>(Template{std::string(pattern), std::move(arguments)});
  return phrase;
}

Phrase Phrase::spelt(std::string english) const {
  Phrase phrase(std::move(english));
  phrase.template_ =
      is_constant_ ? std::make_shared<const Template>(Template{text_, {}}) : template_;
  return phrase;
}

std::string_view Phrase::pattern() const {
  if (template_) return template_->pattern;
  return is_constant_ ? std::string_view(text_) : std::string_view();
}

std::span<const Phrase> Phrase::arguments() const {
  if (!template_) return {};
  return template_->arguments;
}

Phrase Phrase::of(Duration duration) {
  const auto text = to_text(duration);
  const auto unit = text.find_last_of("0123456789") + 1;
  return filled("{}" + text.substr(unit), {text.substr(0, unit)});
}

Phrase& Phrase::append(Phrase more) {
  if (more.empty()) return *this;
  if (empty()) return *this = std::move(more);
  if (pattern().empty() && more.pattern().empty()) {
    text_ += more.text_;
    return *this;
  }
  return *this = filled("{}{}", {*this, std::move(more)});
}

std::ostream& operator<<(std::ostream& out, const Phrase& phrase) { return out << phrase.text_; }

Phrase joined(std::span<const Phrase> parts, const Phrase& between) {
  if (parts.size() < 2) return parts.empty() ? Phrase() : parts.front();
  std::string pattern = "{}";
  std::vector<Phrase> arguments{parts.front()};
  for (const auto& each : parts.subspan(1)) {
    pattern += "{}{}";
    arguments.push_back(between);
    arguments.push_back(each);
  }
  return Phrase::filled(pattern, std::move(arguments));
}

std::vector<std::string> texts_of(std::span<const Phrase> phrases) {
  return {phrases.begin(), phrases.end()};
}

std::vector<Phrase> verbatim(std::span<const std::string> texts) {
  return {texts.begin(), texts.end()};
}

}  // namespace logquake
