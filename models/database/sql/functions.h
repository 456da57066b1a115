// The functions that expressions may call.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "models/database/sql/calendar_functions.h"
#include "models/database/sql/expression.h"
#include "models/database/sql/text_functions.h"

namespace logquake::database {

/// Whether there is such a function, and whether it takes so many arguments. Source: C-DB-82.
struct FunctionCheck {
  bool exists = false;
  bool takes_so_many = false;
  bool is_left_out = false;  // the real server has it
};
FunctionCheck check_function(std::string_view name, std::uint32_t arguments);

/// Whether the function uses the server's state or may block: see SessionView::call.
bool is_session_function(std::string_view name);

/// The function's value. `call` is a node of kind function that passed check_function().
SqlResult<Value> call_function(const ExpressionNode& call, std::span<const Value> arguments,
                               const EvaluationContext& context);
/// What it yields, for result metadata.
ExpressionType function_type(const ExpressionNode& call, std::span<const ExpressionType> arguments);

}  // namespace logquake::database
