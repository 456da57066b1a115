#include "models/connect/registry/schema_registry.h"

#include <memory>
#include <utility>

#include "models/connect/registry/stored_subjects.h"
#include "sim/base/format.h"
#include "sim/disk/disk.h"
#include "sim/schedule/sync.h"

namespace logquake::connect {
namespace {

constexpr std::string_view schemas_file = "schemas";

/// Returns the size of the lines that are whole.
std::size_t replay_requests(std::string_view text, Subjects& subjects) {
  std::size_t begin = 0;
  for (auto end = text.find('\n'); end != text.npos; end = text.find('\n', begin)) {
    const auto line = parse_json(text.substr(begin, end - begin));
    if (!line || line->array() == nullptr || line->array()->size() != 3) break;  // torn
    const auto part = [&line](std::size_t at) {
      const std::string* word = (*line->array())[at].text();
      return word == nullptr ? std::string() : *word;
    };
    subjects.answer({part(0), part(1), part(2)});
    begin = end + 1;
  }
  return begin;
}

/// Its file has the requests that changed something, a line each.
class SchemaRegistry {
 public:
  explicit SchemaRegistry(sim::Node& node) : node_(node), turn_(node, "the registry's file") {}

  void run() {
    recover();
    auto listener = node_.listen(registry_port);
    for (std::int64_t number = 0; listener; ++number) {
      auto accepted = listener->accept();
      if (!accepted) break;
      // Shared, because tasks are copyable functions and connections are not.
      const auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
      node_.spawn(format("request {}", number), [this, connection] { serve(*connection); });
    }
  }

 private:
  void expect(bool is_done) {
    if (!is_done) node_.exit("the registry's file failed");
  }

  void recover() {
    auto file = node_.disk().open(schemas_file, sim::Open::create);
    expect(file.ok());
    file_ = std::move(*file);
    const auto bytes = file_.read_all();
    expect(bytes.ok());
    const auto begin = replay_requests(text_of(*bytes), subjects_);
    expect(file_.truncate(static_cast<std::int64_t>(begin)).ok() && file_.sync().ok());
  }

  void serve(sim::Connection& connection) {
    const auto message = connection.receive(sim::forever);
    const auto* request = message ? message->as<HttpRequest>() : nullptr;
    if (request == nullptr) return;
    turn_.lock();
    HttpResponse response = subjects_.answer(*request);
    if (Subjects::may_change(*request) && response.status == 200) {
      const auto line = to_json_text(Json::Array{request->method, request->path, request->body});
      expect(file_.append(to_bytes(line + "\n")).ok() && file_.sync().ok());
    }
    turn_.unlock();
    (void)connection.send(std::move(response));  // who is gone asks again
  }

  sim::Node& node_;
  sim::Mutex turn_;
  sim::File file_;
  Subjects subjects_;
};

/// That member of the answer.
Result<Json> ask_registry(sim::Node& node, const HttpRequest& request, std::string_view member) {
  constexpr Duration read_timeout = 60s;  // http.read.timeout.ms
  const auto answer =
      call_rest(node, {std::string(registry_node), registry_port}, request, read_timeout);
  if (!answer) return data_error(to_string(answer.error()));
  const Json body = parse_json(answer->body).value();
  if (answer->status == 200) {
    if (const Json* found = body.find(member)) return *found;
    return data_error("Unexpected answer to " + request.path);
  }
  return data_error(format("{}; error code: {}", *body.find("message")->text(),
                           *body.find("error_code")->integer()));
}

}  // namespace

void run_schema_registry(sim::Node& node) { SchemaRegistry(node).run(); }

Subjects stored_subjects(sim::Node* registry) {
  Subjects subjects;
  const auto file = registry == nullptr ? std::nullopt : registry->disk().inspect(schemas_file);
  if (file) replay_requests(text_of(registry->disk().peek(schemas_file, 0, file->size)), subjects);
  return subjects;
}

RegistryAccess registry_access(sim::Node& node) {
  RegistryAccess access;
  const auto posting_to = [&node](std::string suffix) {
    return [&node, suffix = std::move(suffix)](const std::string& subject,
                                               const std::string& schema) -> Result<std::int32_t> {
      const auto id = ask_registry(node,
                                   {"POST", format("/subjects/{}{}", subject, suffix),
                                    to_json_text(Json::Object{{"schema", schema}})},
                                   "id");
      if (!id) return id.error();
      return static_cast<std::int32_t>(*id->integer());
    };
  };
  access.add = posting_to("/versions");
  access.look_up = posting_to("");
  access.find = [&node](std::int32_t id) -> Result<std::string> {
    const auto schema = ask_registry(node, {"GET", format("/schemas/ids/{}", id), {}}, "schema");
    if (!schema) return schema.error();
    return *schema->text();
  };
  return access;
}

}  // namespace logquake::connect
