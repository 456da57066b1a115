// Values that a service is likely to accept, by the name of a variable or of an Avro field.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace logquake::scenario::service_test::samples {

/// It also knows Avro's logical types.
std::optional<std::string> text_for_name(std::string_view name);
std::int64_t number_for_name(std::string_view name);

}  // namespace logquake::scenario::service_test::samples
