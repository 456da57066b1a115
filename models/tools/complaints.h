// In which words Kafka's tools refuse options and tell errors. Source: CommandLineUtils of
// Kafka 3.7.0, and recorded answers.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "models/protocol/errors.h"
#include "models/tools/tool.h"

namespace logquake::kafka::tools {

/// The message; the tool's help would follow.
ToolAnswer with_help(std::string_view message);

// How tools tell that a word is none of their options.
ToolAnswer complaint_with_help(const OptionError& error);
ToolAnswer complaint_with_exception(const OptionError& error);
ToolAnswer complaint_of_java(const OptionError& error);

/// The first of these that is missing.
std::optional<ToolAnswer> missing_option(const ToolArguments& arguments,
                                         std::initializer_list<std::string_view> needed);
/// `option` beside any of the others.
std::optional<ToolAnswer> clash(const ToolArguments& arguments, std::string_view option,
                                std::initializer_list<std::string_view> others);

/// "org.apache.kafka.common.errors.TopicExistsException".
std::string exception_of(ErrorCode code);
/// What the exception says where the broker says nothing.
std::string_view usual_message(ErrorCode code);
/// What clients of Java call it when nobody answers in time. `call`: "createTopics".
Error as_java_tells(const Error& error, std::string_view call);

}  // namespace logquake::kafka::tools
