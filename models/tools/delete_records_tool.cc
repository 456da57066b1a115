// kafka-delete-records. Source: org.apache.kafka.tools.DeleteRecordsCommand of Kafka 3.7.0.
#include <array>

#include "models/tools/complaints.h"
#include "models/tools/partition_file.h"
#include "models/tools/tool.h"
#include "sim/base/format.h"

namespace logquake::kafka::tools {
namespace {

using Takes = ToolOption::Takes;

constexpr auto deletion_options = std::to_array<ToolOption>({
    {"bootstrap-server"},
    {"command-config", Takes::value, false},
    {"help", Takes::nothing},
    {"offset-json-file"},
    {"version", Takes::nothing},
});

std::optional<ToolAnswer> deletion_refusal(const ToolArguments& arguments) {
  if (arguments.has("help"))
    return with_help(
        "This tool helps to delete records of the given partitions down to the "
        "specified offset.");
  if (arguments.has("version")) return ToolAnswer{"3.7.0\n", 0};
  return missing_option(arguments, {"bootstrap-server", "offset-json-file"});
}

void delete_listed_records(ToolRun& run) {
  const auto partitions = partitions_in(run.file("offset-json-file"));
  if (!partitions) {
    run.answer = {
        "Exception in thread \"main\" org.apache.kafka.server.common."
        "AdminOperationException: The input string is not a valid JSON\n",
        1};
    return;
  }
  auto admin = run.admin();
  run.print("Executing records delete operation");
  run.print("Records delete operation completed:");
  for (const auto& [partition, offset, replicas] : *partitions) {
    const auto begins = admin.delete_records(partition, Offset(offset.value_or(-1)));
    if (begins) {
      run.print(format("partition: {}\tlow_watermark: {}", partition, *begins));
    } else {
      run.print(format("partition: {}\terror: {}: {}", partition, exception_of(begins.error().code),
                       usual_message(begins.error().code)));
    }
  }
}

}  // namespace

Tool delete_records_tool() {
  return {"kafka-delete-records", deletion_options, complaint_of_java, deletion_refusal,
          delete_listed_records};
}

}  // namespace logquake::kafka::tools
