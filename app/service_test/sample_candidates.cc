#include "app/service_test/sample_candidates.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "app/service_test/samples/samples.h"
#include "app/service_test/workload_samples.h"
#include "harness/document/patterns.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

using effects::tables_at;
using effects::text_at;

constexpr std::size_t most_requests = 20;

class Gathering {
 public:
  Gathering(const Workbench& bench, const Observation& start,
            const std::vector<std::string>& topics)
      : bench_(bench), start_(start), topics_(topics) {}

  Candidates run(const std::vector<Sample>& given) && {
    std::vector<Sample> routes;
    auto own = workload_samples(bench_.scenario(), routes);
    if (!given.empty()) own = given;
    found_.are_given = !own.empty();
    auto [samples, skipped] = samples_in_project(bench_.folder());
    for (const auto& [name, program] : start_.programs) {
      for (const auto& [port, document] : program.openapi) {
        for (auto& sample : samples_in_openapi(document, "the OpenAPI document of " + name)) {
          sample.host = name;
          sample.port = port;
          samples.push_back(std::move(sample));
        }
      }
    }
    if (found_.are_given) {
      std::erase_if(samples, std::not_fn(is_login));
      samples.insert(samples.end(), own.begin(), own.end());
    } else {
      skipped.resize(std::min(skipped.size(), most_requests));
      for (const auto& why : skipped) found_.rejections.push_back({{}, why});
      found_.skipped = std::move(skipped);
      add_own_records();
    }
    std::stable_partition(samples.begin(), samples.end(), is_login);
    for (const auto& sample : samples) {
      if (sample.is_request()) add_request(sample);
      if (sample.topic.empty()) continue;
      found_.records.push_back(sample);
      found_.in_order.push_back(sample);
    }
    for (auto sample : samples) {
      if (sample.is_request() || !sample.topic.empty()) continue;
      for (auto route : routes) {
        route.origin = sample.origin;
        route.body = sample.body;
        add_request(route);
      }
      for (const auto& topic : topics_) {
        sample.topic = topic;
        found_.records.push_back(sample);
      }
    }
    return std::move(found_);
  }

 private:
  // In the order of their first records, so that a topic comes before those that it feeds.
  void add_own_records() {
    for (const auto& item : start_.items) {
      for (auto record : start_.own_records) {
        record.origin = "the project's own producer";
        if (item.place == effects::EffectPlace{effects::EffectPlace::Kind::topic, record.topic} &&
            report::readable(record.body).size() == record.body.size() &&
            std::ranges::count(found_.records, record.topic, &Sample::topic) == 0)
          found_.records.push_back(std::move(record));
      }
    }
  }

  /// Sends it to the program with that port, or else to each that listens.
  void add_request(Sample sample) {
    std::multimap<int, std::pair<std::string, std::uint16_t>, std::greater<>> targets;
    for (const auto& table : tables_at(bench_.document(), "program")) {
      const auto name = text_at(table, "name");
      if (effects::is_spared(table)) continue;
      if (!start_.programs.contains(name)) continue;
      for (const auto port : start_.programs.at(name).request_ports()) {
        const bool is_published =
            contains(tables_at(table, "ports"), Value::of_text(format("{}:{}", sample.port, port)));
        targets.insert(
            {(name == sample.host ? 4 : 0) + (is_published ? 2 : 0) + (port == sample.port ? 1 : 0),
             {name, port}});
      }
    }
    if (targets.empty()) found_.rejections.push_back({sample, "no program listens on a port"});
    for (const auto& [rank, target] : targets) {
      std::tie(sample.host, sample.port) = target;
      follow_listener(sample);
      if (rank == targets.begin()->first) {
        found_.add_request(sample);
      } else {
        found_.elsewhere.push_back(sample);
      }
    }
  }

  // With server.port=0, another run or a restart may get another number.
  void follow_listener(Sample& request) const {
    request.listener = 1;
    if (!effects::is_assigned_port(request.port)) return;
    for (const auto port : start_.programs.at(request.host).ports)
      request.listener += effects::is_assigned_port(port) && port < request.port ? 1 : 0;
    request.port = 0;
  }

  const Workbench& bench_;
  const Observation& start_;
  const std::vector<std::string>& topics_;
  Candidates found_;
};

}  // namespace

void Candidates::add_request(const Sample& sample) {
  const bool deletes = sample.method == "DELETE";
  if ((deletes ? deletions++ : requests.size()) >= most_requests) return;
  if (!deletes) requests.push_back({.sample = sample, .is_setup = true});
  in_order.push_back(sample);
}

bool is_login(const Sample& sample) {
  return config::has_match(sample.path, "(?i)log_?in|sign-?_?(in|up)|regist|token|auth");
}

Candidates gather_candidates(const Workbench& bench, const Observation& start,
                             const std::vector<std::string>& topics,
                             const std::vector<Sample>& given) {
  return Gathering(bench, start, topics).run(given);
}

}  // namespace logquake::scenario::service_test
