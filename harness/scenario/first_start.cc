#include "harness/scenario/first_start.h"

#include "harness/scenario/stored_defaults.h"
#include "sim/base/format.h"

namespace logquake::scenario {

void check_first_start(TableReader& root) {
  const auto* value = root.value(first_start_key);
  if (value != nullptr && !value->is(Value::Kind::boolean) && value->text() != on_even_seeds)
    root.fail_expected(first_start_key, Phrase("true, false or \"{}\"", on_even_seeds));
}

bool settle_by_default(Value& document) {
  if (document.find(first_start_key) != nullptr || has_former_defaults(document)) return false;
  document.set(std::string(first_start_key), Value::of_boolean(false));
  return true;
}

bool settles_first(const Value& document, std::uint64_t seed) {
  return document.find(first_start_key) != nullptr && !attacks_first_start(document, seed);
}

bool attacks_first_start(const Value& document, std::uint64_t seed) {
  const auto* value = document.find(first_start_key);
  return value != nullptr && (value->is(Value::Kind::boolean) ? value->boolean() : seed % 2 == 0);
}

}  // namespace logquake::scenario
