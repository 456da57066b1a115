#include "models/connect/worker/error_settings.h"

#include "sim/base/setting_values.h"

namespace logquake::connect {

ErrorSettings ErrorSettings::of(const Properties& connector) {
  const auto text = [&connector](const std::string& name) {
    return std::string(trimmed_value(setting_in(connector, "errors." + name)));
  };
  const auto is_on = [&text](const std::string& name) { return boolean_value(text(name)) == true; };
  ErrorSettings settings;
  settings.tolerates = text("tolerance") == "all";
  settings.has_log = is_on("log.enable");
  settings.dead_letter_topic = text("deadletterqueue.topic.name");
  settings.dead_letter_replicas =
      number_value<std::int16_t>(text("deadletterqueue.topic.replication.factor"))
          .value_or(settings.dead_letter_replicas);
  settings.adds_context = is_on("deadletterqueue.context.headers.enable");
  return settings;
}

}  // namespace logquake::connect
