// What a worker says of a plugin's settings. Pure. Source: C-RST-28, 29.
#pragma once

#include <string_view>

#include "models/connect/worker/rest.h"

namespace logquake::connect {

HttpResponse plugin_settings(const RestRequest& request);
/// `worker_group` is the worker's group.id.
HttpResponse validate_settings(const RestRequest& request, std::string_view worker_group,
                               bool is_exactly_once = false);

}  // namespace logquake::connect
