#include "reports/locales/phrase_json.h"

#include <nlohmann/json.hpp>

#include "reports/locales/catalogue.h"
#include "sim/base/phrase.h"

namespace logquake::report {

nlohmann::ordered_json phrase_json(const Phrase& phrase) {
  if (phrase.pattern().empty()) return phrase.text();
  nlohmann::ordered_json json{{"text", phrase.text()}};
  if (phrase.pattern() != phrase.text()) json["template"] = phrase.pattern();
  for (const auto& each : phrase.arguments()) json["arguments"].push_back(phrase_json(each));
  return json;
}

nlohmann::ordered_json bilingual_json(const Phrase& phrase) {
  const auto translated = phrase.pattern().empty() ? phrase.text() : korean().render(phrase);
  if (translated == phrase.text()) return translated;
  return nlohmann::ordered_json::array({phrase.text(), translated});
}

Phrase phrase_of_json(const nlohmann::ordered_json& json) {
  if (json.is_string()) return json.get<std::string>();
  const auto text = json.at("text").get<std::string>();
  std::vector<Phrase> arguments;
  for (const auto& each : json.value("arguments", nlohmann::ordered_json::array()))
    arguments.push_back(phrase_of_json(each));
  return Phrase::filled(json.value("template", text), std::move(arguments)).spelt(text);
}

}  // namespace logquake::report
