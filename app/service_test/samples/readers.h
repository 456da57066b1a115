// One reader for each kind of example. Each adds to the file's `found`.
#pragma once

#include <optional>

#include "app/service_test/samples/example_file.h"
#include "app/service_test/samples/shell_pipeline.h"

namespace logquake::scenario::service_test::samples {

/// Nothing if the command has no URL, as when prose mentions curl. `words` follow the program's name.
Result<std::optional<Sample>> curl_request(const ExampleFile& file,
                                           const std::vector<std::string>& words,
                                           const Result<std::string>& input);
/// Reads the assignment or the commands in the line at `offset`. Returns where they end, if they
/// hold an example.
std::optional<std::size_t> read_command_line(ExampleFile& file, std::size_t offset);
void read_script(ExampleFile& file);
void read_prose(ExampleFile& file);
void read_http_file(ExampleFile& file);
void read_postman(ExampleFile& file, const Json& collection);
void read_avro(ExampleFile& file);
/// False unless the text begins with a line of `kcat -J`.
bool read_kcat_dump(ExampleFile& file);

/// With the requests of the document. `file` is where it is, if other files may hold parts of it.
std::vector<Sample> api_samples(Json document, const std::string& origin, const ExampleFile* file);
Json json_or_yaml(const std::string& text);

/// The schema with "_" for each character that Java refuses in the name of a type, as in "report-event".
/// Other languages take those, and no name is part of an encoded value.
std::string with_valid_avro_names(const std::string& schema);

/// Whether it is an object that is neither a configuration, a schema nor an error response.
bool is_payload(const Json& value);

}  // namespace logquake::scenario::service_test::samples
