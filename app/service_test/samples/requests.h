// Turns the parts of an example into a request that can be sent.
#pragma once

#include <vector>

#include "app/service_test/samples/example_file.h"

namespace logquake::scenario::service_test::samples {

inline constexpr auto form_type = "application/x-www-form-urlencoded";

struct FormField {
  std::string name{};
  std::string value{};
  std::string file_name{};
  std::string type{};
};

std::string url_encoded(std::string_view text);
void set_form(Sample& request, const std::vector<FormField>& fields, bool is_multipart);
/// Adds "Name: value". False if the line is no header.
bool add_header(Sample& request, std::string_view line);
/// Gives each {{placeholder}} a plausible value.
std::string filled(std::string_view text);
/// Says in its `notes` that filled() invents those.
void note_placeholders(std::string_view text, Sample& sample);
/// Without comments and trailing commas, if it is JSON then.
std::string repaired_json(const std::string& text);
/// Sets host, port and path, fills placeholders, and completes the headers.
Sample finished(Sample request, std::string url);

/// Whether it may change something in one of the project's own services, or its answer is used.
bool is_input(const Sample& sample);

enum class Stage : std::uint8_t { registration, login, work };
Stage stage_of(const Sample& sample);
/// Puts registration and login first.
void sort_by_stage(std::vector<Sample>& all);

}  // namespace logquake::scenario::service_test::samples
