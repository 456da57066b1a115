// Terraform files. Variables, locals and for_each are followed; conditions and functions are not.
#include "harness/document/patterns.h"
#include "importers/damage.h"
#include "importers/deployment/cluster_definition.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::config {
namespace {

class TerraformReader {
 public:
  TerraformReader(const SourceCode& code, const Symbols& symbols, Problems& problems)
      : code_(code), symbols_(symbols), problems_(problems) {}

  ClusterDefinition read() && {
    // Confluent Cloud fixes these, and does not show its brokers.
    for (const auto at : code_.after(R"re(resource\s+"confluent_kafka_cluster")re")) {
      const auto where = code_.location(at);
      cluster_ = {.has_cluster = true,
                  .settings = {{{"default.replication.factor", "3", where},
                                {"min.insync.replicas", "2", where},
                                {"auto.create.topics.enable", "false", where}}}};
    }
    for (const auto at :
         code_.after(R"re((resource\s+"aws_msk_cluster"|module)\s+"?[\w-]+"?\s*\{)re")) {
      read_msk(at - 1);
    }
    for (const auto at :
         code_.after(R"re(resource\s+"(\w*kafka|aws_msk)_topic"\s+"?[\w-]+"?\s*\{)re")) {
      const auto all = followed(code_.argument(at - 1, "foreach"));
      auto turns = all.empty() ? std::vector<Expression>{} : all.code->elements(all.begin);
      turns.resize(std::max<std::size_t>(turns.size(), 1));
      for (const auto& turn : turns) {
        each_ = turn.split({"=", ":"});
        read_topic(at - 1);
      }
    }
    return std::move(cluster_);
  }

 private:
  static bool is_beside(const SourceCode& one, const SourceCode& other) {
    return path_beside(one.file(), ".") == path_beside(other.file(), ".");
  }

  /// The argument in each block that calls the module of `from`; empty where it passes none.
  std::vector<Expression> passed_to(const SourceCode& from, const std::string& name) const {
    std::vector<Expression> passed;
    for (const auto& code : symbols_.codes) {
      for (const auto at : code.uses("module")) {
        if (is_beside(code, from) || !code.is(at + 2, {"{"})) continue;
        const auto source = code.content(code.argument(at + 2, "source").begin);
        if (path_beside(code.file(), format("{}/.", source)) == path_beside(from.file(), "."))
          passed.push_back(code.argument(at + 2, plain_name(name)));
      }
    }
    return passed;
  }

  /// A called module gets its argument. The root gets the last of terraform.tfvars, *.auto.tfvars by
  /// name, and -var-file. Otherwise the default counts.
  Expression variable(const std::string& name, const SourceCode& from) const {
    const auto passed = passed_to(from, name);
    for (const auto& each : passed) {
      if (each.text() != passed.front().text()) return {};
    }
    if (!passed.empty() && !passed.front().empty()) return passed.front();
    std::map<std::pair<int, std::string>, Expression> ranked;
    for (const auto& code : symbols_.codes) {
      const auto file = base_name(code.file());
      const int rank = file == "terraform.tfvars" ? 1 : file.ends_with(".auto.tfvars") ? 2 : 3;
      for (const auto at : code.uses(plain_name(name))) {
        if (code.is(at - 1, {"variable"}) && is_beside(code, from))
          ranked[{0, ""}] = code.argument(at + 1, "default");
        if (passed.empty() && file.ends_with(".tfvars") && code.parent(at) == SourceCode::none &&
            code.is(at + 1, {"="}))
          ranked[{rank, rank == 2 ? file : ""}] = code.value_of(at);
      }
    }
    return ranked.empty() ? Expression{} : ranked.rbegin()->second;
  }

  Expression named(const std::string& path, const SourceCode& from) {
    const auto steps = all_matches(path, R"([\w-]+)");
    if (steps.size() < 2 || has_match(path, R"([?(+*])")) {
      ++unknowns_;
      return {};
    }
    const auto& kind = steps[0].groups[0];
    const auto& name = steps[1].groups[0];
    Expression value;
    if (kind == "var") value = variable(name, from);
    if (kind == "each" && !each_.empty()) value = name == "key" ? each_.front() : each_.back();
    for (const auto& code : symbols_.codes) {
      for (const auto at : code.uses(plain_name(name))) {
        if (kind == "local" && is_beside(code, from) && code.is(code.parent(at) - 1, {"locals"}) &&
            code.is(at + 1, {"="}))
          value = code.value_of(at);
      }
    }
    if (value.empty()) ++unknowns_;
    for (std::size_t at = 2; at < steps.size() && !(value = followed(value)).empty(); ++at)
      value = value.code->argument(value.begin, plain_name(steps[at].groups[0]));
    return followed(value);
  }

  /// The literal, list or map that the expression stands for.
  Expression followed(const Expression& value) {
    if (value.empty() || depth_ > 20 || --steps_left_ < 0) return {};
    const auto& code = *value.code;
    auto result = value;
    ++depth_;
    if (code.is(value.begin, {"var", "local", "each"})) {
      result = named(std::string(value.text()), code);
    } else if (code.is(value.begin, {"toset", "tostring", "tonumber", "try", "coalesce"})) {
      const int known = unknowns_;
      result = followed(code.argument(value.begin + 1, "", 0));
      // The fallback is for an absent value, not for one that cannot be read.
      if ((result.empty() || result.text() == "null") && unknowns_ == known)
        result = followed(code.argument(value.begin + 1, "", 1));
    } else if (code.is(value.begin + 1, {"for"})) {  // { for t in var.topics : t.name => t }
      result = followed(Expression{&code, value.begin + 1, value.end - 1}
                            .split({"in"})
                            .back()
                            .split({":"})
                            .front());
    }
    --depth_;
    return result;
  }

  Setting setting(const std::string& name, const Expression& written) {
    if (written.empty()) return {name};
    const auto value = followed(written);
    if (value.text() == "null") return {name};
    if (value.empty() || (value.end > value.begin + 1 && value.text() != "-1"))
      return {name, "", written.code->location(written.begin), "a Terraform expression"};
    Setting result{name,
                   std::string(value.text() == "-1" ? "-1" : value.code->content(value.begin)),
                   value.code->location(value.begin)};
    ++depth_;
    for (const auto& use : all_matches(result.value, R"(\$\{([^}]*)\})")) {
      const auto inner = setting(name, named(use.groups[1], *value.code));
      if (!inner.value.empty() && inner.value.size() < 200)
        result.value = replaced(result.value, use.groups[0], inner.value);
    }
    --depth_;
    return result;
  }

  /// A map, the text of a server.properties, or file() of one.
  Settings settings(const Expression& written) {
    if (written.empty()) return {};
    const auto value = followed(written);
    Settings all;
    if (!value.empty() && value.code->is(value.begin, {"{"}) &&
        value.code->partner(value.begin) + 1 == value.end) {
      for (const auto& entry : value.code->elements(value.begin))
        all.set(setting(std::string(value.code->content(entry.begin)),
                        value.code->value_of(entry.begin)));
    } else if (const auto name = captured(
                   value.text(), R"re(^(?:template)?file\("(?:\$\{path\.module\}/)?([^"$]+))re");
               !name.empty()) {
      all = parse_settings(load_file(path_beside(value.code->file(), name),
                                     value.code->location(value.begin), problems_)
                               .value_or(PlacedText{}));
    } else if (const auto text = setting("", written);
               text.unresolved.empty() && !has_match(text.value, R"((?m)%\{|^\s*\$\{)")) {
      TextAssembly lines;
      lines.add(replaced(text.value, "\\n", "\n"), text.at);
      all = parse_settings(lines.text());
    } else {
      return unreadable_configuration(text.at, "the settings are a Terraform expression");
    }
    for (auto& each : all.all) {
      if (has_match(each.name, R"(^[$%]\{)"))
        return unreadable_configuration(each.at, "the settings are a Terraform template");
      if (!each.unresolved.empty() || has_match(each.value, R"(\$\{)"))
        each = unreadable_setting(each.name, each.at, "it is a Terraform expression");
    }
    std::erase_if(all.all, [](const Setting& each) {
      return each.value.empty() && each.certainty == Certainty::proven;
    });
    return all;
  }

  /// The first such argument in the block, or in a block inside it.
  Expression nested(std::size_t open, std::string_view names) const {
    for (auto at = open; at < std::min(code_.partner(open), code_.size()); ++at) {
      if (code_.is(at + 1, {"="}) && has_match(code_.word(at), names)) return code_.value_of(at);
    }
    return {};
  }

  /// Only the configuration that the cluster names is in effect.
  Settings attached_configuration(std::size_t open) {
    const auto arn = nested(open, "^(configuration_)?arn$");
    const auto reference = followed(arn);
    const auto name =
        captured(reference.text(),
                 R"(^(?:"\$\{)?aws_msk_configuration\.([\w-]+)(?:\[0\])?\.(?:arn|id)\W*$)");
    for (const auto& code : symbols_.codes) {
      for (const auto at :
           code.after(R"re(resource\s+"aws_msk_configuration"\s+"?[\w-]+"?\s*\{)re")) {
        if (!name.empty() && code.content(at - 2) == name && is_beside(code, *reference.code))
          return settings(code.argument(at - 1, "serverproperties"));
        if (arn.empty())
          leave_out_at(code.location(at - 1), problems_,
                       "this configuration has no effect: the cluster has no configuration_info");
      }
    }
    if (arn.empty())
      return settings(code_.argument(open, "(configuration)?serverproperties|properties"));
    return unreadable_configuration(code_.location(arn.begin),
                                    "the cluster's configuration is not found");
  }

  /// Each subnet is in a zone of its own, and the number of brokers is a multiple of theirs.
  std::vector<int> possible_zones(std::size_t open) {
    const auto subnets = followed(nested(open, "client_subnets$|^subnet_ids$"));
    if (has_match(subnets.text(), R"(^\[[^*?]*\]$)")) {
      const auto count = subnets.code->elements(subnets.begin).size();
      if (count == 2 || count == 3) return {static_cast<int>(count)};
    }
    const int brokers = parse_number<int>(cluster_.brokers.value).value_or(6);
    if (brokers % 6 == 0) return {2, 3};
    return {brokers % 3 == 0 ? 3 : 2};
  }

  // Source: Amazon MSK Developer Guide, "Default Amazon MSK configuration".
  Settings msk_defaults(std::size_t open) {
    const auto at = code_.location(open);
    std::vector<Settings> candidates;
    for (const int zones : possible_zones(open))
      candidates.push_back({{{"default.replication.factor", std::to_string(zones), at},
                             {"offsets.topic.replication.factor", std::to_string(zones), at},
                             {"min.insync.replicas", std::to_string(zones - 1), at}}});
    auto all = one_of_configurations(candidates, "MSK's default depends on the number of subnets");
    all.set({"auto.create.topics.enable", "false", at});
    const auto storage = setting("", code_.argument(open, "storagemode"));
    const bool is_express =
        setting("", nested(open, "instance_type$")).value.starts_with("express.");
    constexpr auto unclean = "unclean.leader.election.enable";
    all.set(storage.unresolved.empty()
                ? Setting{unclean, storage.value == "TIERED" || is_express ? "false" : "true", at}
                : unreadable_setting(unclean, storage.at, "MSK's default depends on storage_mode"));
    // MSK runs the controllers on nodes of their own.
    if (cluster_.version.ends_with(".kraft")) all.set({"process.roles", "broker", at});
    return all;
  }

  void read_msk(std::size_t open) {
    const auto count = code_.argument(open, "numberofbrokernodes");
    if (count.empty() || code_.argument(open, "source").text().starts_with("\".")) return;
    if (cluster_.has_cluster)
      return leave_out_at(code_.location(open), problems_,
                          "only the first cluster of this file is read");
    cluster_.has_cluster = true;
    cluster_.brokers = setting("brokers", count);
    if (!parse_number<int>(cluster_.brokers.value)) {
      cluster_.brokers.value.clear();
      leave_out_at(cluster_.brokers.at, problems_, "number_of_broker_nodes cannot be resolved");
    }
    const auto version = setting("", code_.argument(open, "kafkaversion"));
    if (!version.unresolved.empty())
      leave_out_at(version.at, problems_, "kafka_version cannot be resolved");
    cluster_.version = version.value;
    cluster_.is_spread = cluster_.has_racks = true;  // MSK uses two or three zones.
    if (const auto brokers = parse_number<int>(cluster_.brokers.value);
        brokers && *brokers % 3 != 0)
      cluster_.zones = 2;  // Each zone has the same number of brokers.
    cluster_.settings = attached_configuration(open);
    for (const auto& each : msk_defaults(open).all) cluster_.settings.set_default(each);
  }

  void read_topic(std::size_t open) {
    const auto field = [&](std::string_view names) {
      return setting("", code_.argument(open, names));
    };
    const auto replicas = field("replication(factor)?");
    const auto name = field("(topic)?name").value;
    const auto partitions = field("partitions?(count)?");
    auto config = settings(code_.argument(open, "configs?"));
    config.erase("default.replication.factor");
    // Aiven's `config` is a block.
    for (const auto* key : {"min.insync.replicas", "unclean.leader.election.enable",
                            "cleanup.policy", "retention.ms"}) {
      if (const auto value = nested(open, format("^{}$", replaced(key, ".", "_"))); !value.empty())
        config.set(setting(key, value));
    }
    cluster_.topics.push_back({has_match(name, R"(\$)") ? "" : name,
                               partitions.value + partitions.unresolved,
                               replicas.value,
                               config,
                               code_.location(open),
                               replicas.at,
                               {},
                               !replicas.unresolved.empty()});
  }

  const SourceCode& code_;
  const Symbols& symbols_;
  Problems& problems_;
  ClusterDefinition cluster_;
  std::vector<Expression> each_;  // key and value
  int unknowns_ = 0;              // references that could not be followed
  int depth_ = 0;
  int steps_left_ = 20'000;
};

}  // namespace

ClusterDefinition terraform_cluster(const SourceCode& code, const Symbols& symbols,
                                    Problems& problems) {
  return TerraformReader(code, symbols, problems).read();
}

}  // namespace logquake::scenario::config
