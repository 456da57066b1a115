#include "models/database/sql/statement_budget.h"

#include "sim/base/format.h"

namespace logquake::database {

std::size_t text_size(const Value& value) {
  if (const auto* text = value.as<std::string>()) return text->size();
  const auto* binary = value.as<Binary>();
  return binary == nullptr ? 0 : binary->bytes.size();
}

SqlStatus StatementBudget::spend(std::uint64_t steps) {
  constexpr std::uint64_t most =
      100'000'000;  // chosen: the largest join with a plain condition fits
  steps_ += steps;
  if (steps_ <= most) return {};
  return not_modelled(format("statements that take more than {} steps to evaluate", most));
}

SqlStatus StatementBudget::hold(const Row& row) {
  constexpr std::uint64_t most_mib =
      256;  // chosen: a table from the largest script can be selected
  constexpr std::uint64_t per_value = 16;
  std::uint64_t bytes = 0;
  for (const Value& value : row) bytes += per_value + text_size(value);
  held_bytes += bytes;
  if (held_bytes <= most_mib << 20) return spend(bytes / per_value);
  return not_modelled(format("queries that hold more than {} MiB of rows", most_mib));
}

SqlStatus StatementBudget::store(const Value& value) {
  constexpr std::uint64_t most_mib = 32;  // chosen: twice max_allowed_packet
  stored_bytes_ += text_size(value);
  if (stored_bytes_ <= most_mib << 20) return {};
  return not_modelled(format("statements that store more than {} MiB of text", most_mib));
}

}  // namespace logquake::database
