#include "reports/story/page_templates.h"

#include <algorithm>
#include <utility>

#include "sim/base/hash.h"

namespace logquake::report {
namespace {

constexpr std::size_t remembered = 8;  // chosen: of a kind's templates, those tried first

bool is_of_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

// Whether `value` stands at `at`, and is no part of a longer word or number.
bool stands_at(std::string_view text, std::size_t at, std::string_view value) {
  if (value.empty() || text.compare(at, value.size(), value) != 0) return false;
  const auto end = at + value.size();
  if (at > 0 && is_of_word(text[at - 1]) && is_of_word(value.front())) return false;
  return end == text.size() || !is_of_word(text[end]) || !is_of_word(value.back());
}

const std::string& text_of(const FieldPart& part, const std::vector<PrintedField>& fields) {
  return part.is_hex ? fields[part.field].hex : fields[part.field].plain;
}

// Puts fields in the place of their values, the longest first; of equal ones the first that the
// sentence has not named yet.
SentenceTemplate template_of(std::string_view text, const std::vector<PrintedField>& fields) {
  SentenceTemplate parts;
  std::string literal;
  std::vector<bool> is_named(fields.size());
  for (std::size_t at = 0; at < text.size();) {
    FieldPart best;
    std::size_t length = 0;
    const auto consider = [&](std::size_t field, bool is_hex) {
      const auto& value = is_hex ? fields[field].hex : fields[field].plain;
      if (value.size() < length || !stands_at(text, at, value)) return;
      if (value.size() == length && !(is_named[best.field] && !is_named[field])) return;
      best = {field, is_hex};
      length = value.size();
    };
    for (std::size_t field = 0; field < fields.size(); ++field) {
      consider(field, false);
      consider(field, true);
    }
    if (length == 0) {
      literal += text[at++];
      continue;
    }
    if (!literal.empty()) parts.emplace_back(std::exchange(literal, {}));
    parts.emplace_back(best);
    is_named[best.field] = true;
    at += length;
  }
  if (!literal.empty()) parts.emplace_back(std::move(literal));
  return parts;
}

bool gives(const SentenceTemplate& parts, const std::vector<PrintedField>& fields,
           std::string_view text) {
  for (const auto& part : parts) {
    const auto* field = std::get_if<FieldPart>(&part);
    if (field != nullptr && field->field >= fields.size()) return false;
    const auto& piece = field != nullptr ? text_of(*field, fields) : std::get<std::string>(part);
    if (!text.starts_with(piece)) return false;
    text.remove_prefix(piece.size());
  }
  return text.empty();
}

std::uint64_t hash_of(const SentenceTemplate& parts) {
  std::uint64_t hash = 1;
  for (const auto& part : parts) {
    const auto* field = std::get_if<FieldPart>(&part);
    hash = mix64(hash ^ (field != nullptr ? field->field * 2 + (field->is_hex ? 1 : 0)
                                          : hash64(std::get<std::string>(part))));
  }
  return hash;
}

}  // namespace

std::int64_t PageTemplates::number_of(std::size_t kind, std::string_view text,
                                      const std::vector<PrintedField>& fields) {
  if (text.empty()) return 0;
  if (last_used_.size() <= kind) last_used_.resize(kind + 1);
  auto& last = last_used_[kind];
  for (auto at = last.begin(); at != last.end(); ++at) {
    if (!gives(all_[static_cast<std::size_t>(*at)], fields, text)) continue;
    std::rotate(last.begin(), at, at + 1);
    return last.front();
  }
  auto parts = template_of(text, fields);
  auto& number = by_hash_[hash_of(parts)];
  if (number == 0 || all_[static_cast<std::size_t>(number)] != parts) {
    number = static_cast<std::int64_t>(all_.size());
    all_.push_back(std::move(parts));
  }
  last.insert(last.begin(), number);
  if (last.size() > remembered) last.pop_back();
  return number;
}

}  // namespace logquake::report
