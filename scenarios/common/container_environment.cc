#include "scenarios/common/container_environment.h"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace logquake::scenario {
namespace {

constexpr std::string_view space = " \t\r";

struct Variable {
  std::string_view name;
  std::string_view value;
};

std::string_view without_space(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(space), text.size()));
  return text.substr(0, text.find_last_not_of(space) + 1);
}

/// Without the quotes around it; YAML has comments behind a value that stands without.
std::string_view unquoted(std::string_view text) {
  const auto quote = text.empty() ? '\0' : text.front();
  if (quote != '"' && quote != '\'') return without_space(text.substr(0, text.find(" #")));
  return text.substr(1, text.find(quote, 1) - 1);
}

/// What follows one of the images' prefixes; nothing for other words.
std::optional<std::string_view> name_in_image(std::string_view variable) {
  constexpr std::array prefixes{std::string_view("KAFKA_CFG_"), std::string_view("KAFKA_"),
                                std::string_view("CONNECT_")};
  for (const auto prefix : prefixes) {
    if (variable.starts_with(prefix) && variable.size() > prefix.size())
      return variable.substr(prefix.size());
  }
  return std::nullopt;
}

/// `NAME=value`, `NAME: value`, `- NAME=value` or `- "NAME=value"`, with a name of the images.
std::optional<Variable> variable_in(std::string_view line) {
  line = without_space(line);
  if (line.starts_with("- ")) line = without_space(line.substr(2));
  if (line.starts_with('"') || line.starts_with('\'')) line = unquoted(line);
  const auto end = line.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
  if (end == std::string_view::npos || !name_in_image(line.substr(0, end))) return std::nullopt;
  const auto rest = without_space(line.substr(end));
  if (!rest.starts_with('=') && !rest.starts_with(':')) return std::nullopt;
  return Variable{line.substr(0, end), unquoted(without_space(rest.substr(1)))};
}

/// Whether images give it to Java or to the log, and not to the server.
bool is_for_java(std::string_view name) {
  constexpr std::array beginnings{std::string_view("HEAP_OPTS"), std::string_view("OPTS"),
                                  std::string_view("JMX_"),      std::string_view("JVM_"),
                                  std::string_view("LOG4J"),     std::string_view("TOOLS_LOG4J"),
                                  std::string_view("GC_LOG_"),   std::string_view("VERSION")};
  return std::any_of(beginnings.begin(), beginnings.end(),
                     [name](std::string_view beginning) { return name.starts_with(beginning); });
}

/// One underscore is a dot, two are one underscore, three are a dash.
std::string setting_of(std::string_view name) {
  std::string setting;
  while (!name.empty()) {
    const auto count = std::min(name.find_first_not_of('_'), name.size());
    if (count == 0) {
      const char c = name.front();
      setting += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
      name.remove_prefix(1);
      continue;
    }
    setting += count == 1 ? '.' : count == 2 ? '_' : '-';
    name.remove_prefix(std::min<std::size_t>(count, 3));
  }
  return setting;
}

std::string escaped(std::string_view value) {
  std::string text;
  for (const char c : value) text += c == '\\' ? std::string("\\\\") : std::string(1, c);
  return text;
}

/// Whether only that program's service has the variable: KAFKA_REST_LISTENERS is another's.
bool tells(std::string_view variable, Container container) {
  constexpr std::array of_brokers{std::string_view("BROKER_ID"),
                                  std::string_view("NODE_ID"),
                                  std::string_view("LISTENERS"),
                                  std::string_view("ADVERTISED_LISTENERS"),
                                  std::string_view("ADVERTISED_HOST_NAME"),
                                  std::string_view("ZOOKEEPER_CONNECT")};
  constexpr std::array of_workers{std::string_view("BOOTSTRAP_SERVERS"),
                                  std::string_view("GROUP_ID")};
  const auto is_among = [name = *name_in_image(variable)](const auto& names) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  return variable.starts_with("CONNECT_") ? container == Container::worker && is_among(of_workers)
                                          : container == Container::broker && is_among(of_brokers);
}

struct Part {
  std::size_t begin = 0;
  std::size_t end = 0;

  bool has(std::size_t offset) const { return begin <= offset && offset < end; }
};

/// Where a compose file describes the service; an empty part where it has none. Nothing where the
/// text is no compose file.
std::optional<Part> service_in(std::string_view text, Container container) {
  bool is_compose = false;
  bool is_found = false;
  std::size_t depth = 0;  // of the services' names
  Part service;
  for (std::size_t begin = 0; begin < text.size();) {
    const auto end = std::min(text.find('\n', begin), text.size() - 1) + 1;
    const auto line = text.substr(begin, end - begin);
    const auto indent = line.find_first_not_of(" \t\r\n");
    const bool says_something = indent != std::string_view::npos && line[indent] != '#';
    if (says_something && !is_compose) {
      is_compose = line.starts_with("services:");
    } else if (says_something) {
      if (depth == 0) depth = indent;
      if (indent <= depth) {
        if (is_found || indent == 0) break;
        service.begin = begin;
      }
      const auto found = variable_in(line.substr(0, line.find('\n')));
      is_found = is_found || (found && tells(found->name, container));
    }
    service.end = begin = end;
  }
  if (!is_compose) return std::nullopt;
  return is_found ? service : Part{};
}

}  // namespace

PlacedText without_variables(PlacedText text, Container container) {
  const std::string_view all = text.text;
  std::string settings;
  std::vector<TextSource::Mark> marks;
  const auto service = service_in(all, container);
  bool has_variables = service.has_value();
  const auto mark = [&](std::size_t offset) {
    marks.push_back({settings.size(), text.place_at(offset)});
  };
  for (std::size_t begin = 0; begin < all.size();) {
    const auto end = std::min(all.find('\n', begin), all.size() - 1) + 1;
    const auto line = all.substr(begin, end - begin);
    const auto found = variable_in(line.substr(0, line.find('\n')));
    // Ports, volumes, and what other programs are told.
    const bool is_meant_for_others = service && (!found || !service->has(begin));
    if (!found && !service) {
      mark(begin);
      settings += line;
    } else if (!is_meant_for_others && !is_for_java(*name_in_image(found->name))) {
      mark(static_cast<std::size_t>(found->name.data() - all.data()));
      settings += setting_of(*name_in_image(found->name)) + "=";
      mark(static_cast<std::size_t>(found->value.data() - all.data()));
      settings += escaped(found->value) + "\n";
    }
    has_variables = has_variables || found;
    begin = end;
  }
  if (!has_variables) return text;
  if (marks.empty()) marks.push_back({0, text.place});
  TextSource source;
  if (text.source != nullptr) source = {text.source->file, {}, text.source->is_missing};
  const auto place = marks.front().place;
  source.marks = std::move(marks);
  return {std::move(settings), place, std::make_shared<const TextSource>(std::move(source))};
}

}  // namespace logquake::scenario
