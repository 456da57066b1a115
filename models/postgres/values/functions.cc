// Source: PostgreSQL's manual, "Type Conversion", 10.2 and 10.3.
#include "models/postgres/values/functions.h"

#include <functional>

#include "models/postgres/values/casts.h"
#include "models/postgres/values/comparison.h"
#include "models/postgres/values/overloads.h"
#include "models/postgres/values/scanner.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::postgres {
namespace {

// Names that PostgreSQL or a common extension has, so that they are refused and not called unknown.
constexpr std::string_view unmodelled_functions =
    "acos age ascii asin atan atan2 bit_and bit_length bit_or cbrt convert corr cos cot crypt "
    "date_add date_bin date_subtract degrees dense_rank digest enum_first enum_last enum_range exp "
    "factorial gcd gen_random_bytes gen_salt generate_subscripts get_bit get_byte hmac host hstore "
    "isfinite lag lcm lead reverse div ln log log10 mode normalize num_nonnulls num_nulls overlaps "
    "overlay percentile_cont percentile_disc pi plainto_tsquery point radians random_normal rank "
    "row_number scale set_bit set_byte setseed setweight sha224 sha256 sha384 sha512 "
    "similar_to_escape sin stddev stddev_pop stddev_samp string_to_table tan timeofday translate "
    "trim_scale unaccent var_pop var_samp variance width_bucket daterange int4range int8range "
    "numrange tsrange tstzrange hashtextextended col_description obj_description format_type ^ |/ "
    "uuidv4 uuidv7 ||/ @ @@ @? #- <-> <=> ^@";
constexpr std::string_view unmodelled_prefixes =
    "any array covar regr has inet json jsonb justify lo make pg pgp regexp st to ts txid uuid";

/// pg_type.typcategory, as its preferred type.
TypeKind preferred_kind(const Type& type) {
  if (type.is_array) return TypeKind::unknown;
  if (is_number(type)) return TypeKind::float8;
  if (is_string(type)) return TypeKind::text;
  return type.kind >= TypeKind::date && type.kind <= TypeKind::timestamptz ? TypeKind::timestamptz
                                                                           : type.kind;
}

class OverloadResolver {
 public:
  OverloadResolver(std::string_view name, std::span<const Type> given, bool is_operator)
      : name_(name), given_(given), is_operator_(is_operator) {}

  void consider(std::span<const Overload> overloads) {
    for (const auto& overload : overloads) {
      if (!lists_word(overload.names, name_)) continue;
      is_known_ = true;
      for (const auto signature : split_text(overload.signatures, "; ")) {
        const auto parts = split_text(signature, ": ");
        const auto words = split_text(parts.back(), " ");
        for (const auto each : split_text(parts.size() > 1 ? parts[0] : "", " "))
          consider(overload, words, each);
      }
    }
  }

  SqlResult<Function> best() {
    if (candidates_.empty()) return missing();
    keep_best(
        [this](const Candidate& c) { return c.exact + c.like_other == given_.size() ? 1U : 0U; });
    keep_best([](const Candidate& c) { return c.exact; });
    keep_best([](const Candidate& c) { return c.preferred; });
    for (std::size_t i = 0; i < given_.size(); ++i) {
      if (given_[i].is(TypeKind::unknown)) choose_category(i);
    }
    if (candidates_.size() > 1) return failure("42725", "is not unique");
    if (candidates_[0].function.body == nullptr) return refusal();
    return std::move(candidates_[0].function);
  }

  SqlError missing() const {
    const bool has_opaque_argument = std::any_of(
        given_.begin(), given_.end(),
        [](const Type& type) { return type.is(TypeKind::other) || type.is(TypeKind::regclass); });
    if (has_opaque_argument ||
        (!is_known_ && (lists_word(unmodelled_functions, name_) ||
                        lists_word(unmodelled_prefixes, name_.substr(0, name_.find('_'))))))
      return refusal();
    return failure("42883", "does not exist");
  }

 private:
  struct Candidate {
    Function function;
    // Numbers of arguments.
    std::size_t exact = 0;
    std::size_t preferred = 0;
    std::size_t like_other = 0;  // unknown, and taken as the other operand's type
  };

  std::optional<Type> element_type(std::span<const std::string_view> declared) const {
    std::vector<Type> types;
    for (std::size_t i = 0; i < declared.size(); ++i) {
      if (!declared[i].ends_with('T') || given_[i].is(TypeKind::unknown)) continue;
      if (given_[i].is_array != (declared[i] == "_T")) return std::nullopt;
      types.push_back(given_[i].element().without_modifier());
    }
    const auto common = common_type(types, "argument");
    return common ? std::optional(*common) : std::nullopt;
  }

  void consider(const Overload& overload, std::span<const std::string_view> words,
                std::string_view each) {
    std::vector<std::string_view> declared(words.begin(), words.end() - 2);
    if (!declared.empty() && declared.back().ends_with("...") &&
        given_.size() + 1 >= declared.size()) {
      declared.back().remove_suffix(3);
      declared.resize(given_.size(), std::string_view(declared.back()));
    }
    if (declared.size() != given_.size()) return;
    const auto element = element_type(declared);
    if (!element) return;
    const auto type_of = [&](std::string_view word) {
      return word == "T"    ? *element
             : word == "_T" ? element->array()
                            : *builtin_type(word == "#" ? each : word);
    };
    Candidate candidate{
        {{}, type_of(words.back()), overload.is_strict, overload.body, std::string(name_)}};
    for (std::size_t i = 0; i < given_.size(); ++i) {
      const Type& given = given_[i];
      const bool is_unknown = given.is(TypeKind::unknown);
      const bool is_any = declared[i] == "any" || declared[i] == "scalar";
      const Type wanted = !is_any      ? type_of(declared[i])
                          : is_unknown ? Type{TypeKind::text}
                                       : given;
      if (!can_cast(given, wanted, CastContext::implicit) ||
          (declared[i] == "scalar" && (given.is_array || is_string(wanted))))
        return;
      candidate.function.arguments.push_back(wanted);
      if (is_any || declared[i] == "T") continue;
      candidate.exact += same_type(given, wanted);
      candidate.preferred += same_type(given, wanted) || wanted.is(preferred_kind(given));
      candidate.like_other +=
          is_operator_ && is_unknown && same_type(given_[given_.size() - 1 - i], wanted);
    }
    candidates_.push_back(std::move(candidate));
  }

  void keep_best(const std::function<std::size_t(const Candidate&)>& score) {
    std::size_t most = 0;
    for (const auto& candidate : candidates_) most = std::max(most, score(candidate));
    std::erase_if(candidates_, [&](const Candidate& candidate) { return score(candidate) < most; });
  }

  /// An unknown argument is a string if possible, else the preferred type of the only category.
  void choose_category(std::size_t i) {
    keep_best([i](const Candidate& c) { return is_string(c.function.arguments[i]); });
    const auto kind = preferred_kind(candidates_[0].function.arguments[i]);
    for (const auto& candidate : candidates_) {
      if (preferred_kind(candidate.function.arguments[i]) != kind) return;
    }
    keep_best([i, kind](const Candidate& c) { return c.function.arguments[i].is(kind); });
  }

  std::string call_text() const {
    std::vector<std::string> names;
    for (const auto& type : given_) names.push_back(sql_name(type));
    if (!is_operator_) return format("{}({})", name_, joined(names));
    names.emplace(names.end() - 1, name_);
    return joined(names, " ");
  }

  SqlError refusal() const {
    return unsupported(format("the {} {}", is_operator_ ? "operator" : "function", call_text()));
  }

  SqlError failure(std::string_view sqlstate, std::string_view problem) const {
    return sql_error(sqlstate, is_operator_ ? format("operator {}: {}", problem, call_text())
                                            : format("function {} {}", call_text(), problem));
  }

  std::string_view name_;
  std::span<const Type> given_;
  bool is_operator_;
  bool is_known_ = false;
  std::vector<Candidate> candidates_;
};

SqlResult<Function> resolve_scalar(std::string_view name, std::span<const Type> given,
                                   bool is_operator) {
  OverloadResolver resolver(name, given, is_operator);
  for (const auto table : {number_overloads(), text_overloads(), calendar_overloads(),
                           json_overloads(), array_overloads()})
    resolver.consider(table);
  return resolver.best();
}

SqlResult<Value> apply_comparison(const FunctionCall& call) {
  const int order = compare(call[0], call[1], call.type(0));
  const char sign = order < 0 ? '<' : order > 0 ? '>' : '=';
  return Value::of_boolean(call.function.name.front() == sign || call.function.name.back() == sign);
}

SqlResult<Function> resolve_comparison(std::string_view name, std::span<const Type> operands) {
  const auto has = [operands](TypeKind kind) {
    return operands[0].is(kind) || operands[1].is(kind);
  };
  const auto common = common_type(operands, name);
  const bool arrays_differ =
      operands[0].is_array && operands[1].is_array && !same_type(operands[0], operands[1]);
  if (!common || !is_comparable(*common) || arrays_differ)
    return OverloadResolver(name, operands, true).missing();
  Type type = common->without_modifier();
  if (is_string(type))
    type.kind = has(TypeKind::bpchar) && !has(TypeKind::text) ? TypeKind::bpchar : TypeKind::text;
  if (type.is(TypeKind::float4) && !has(TypeKind::unknown) && !same_type(operands[0], operands[1]))
    type.kind = TypeKind::float8;
  if (type.is(TypeKind::other) && name != "=" && name != "<>" &&
      !lists_word("char citext pg_lsn timetz", type.named->name))
    return OverloadResolver(name, operands, true).missing();
  return Function{{type, type}, {TypeKind::boolean}, true, apply_comparison, std::string(name)};
}

}  // namespace

SqlResult<Value> Function::call(std::span<const Value> values, const Zone& zone) const {
  for (const auto& value : values) {
    if (is_strict && value.is_null()) return Value();
  }
  auto value = body({*this, values, zone});
  if (value && value_bytes(*value) > max_value_bytes) return value_too_large();
  return value;
}

SqlResult<Function> resolve_operator(std::string_view name, std::span<const Type> operands) {
  if (operands.size() == 2 && lists_word("= <> < <= > >=", name))
    return resolve_comparison(name, operands);
  return resolve_scalar(name, operands, true);
}

SqlResult<Function> resolve_function(std::string_view name, std::span<const Type> arguments) {
  // date(x) and the like are casts.
  if (const auto type = builtin_type(name);
      type && arguments.size() == 1 && can_cast(arguments[0], *type, CastContext::explicit_cast)) {
    return Function{{arguments[0].is(TypeKind::unknown) ? *type : arguments[0]},
                    *type,
                    true,
                    [](const FunctionCall& call) {
                      return cast(call[0], call.type(0), call.function.result,
                                  CastContext::explicit_cast, call.zone);
                    }};
  }
  return resolve_scalar(name, arguments, false);
}

bool is_aggregate(std::string_view name) {
  const auto all = aggregate_overloads();
  return std::any_of(all.begin(), all.end(),
                     [name](const Overload& overload) { return lists_word(overload.names, name); });
}

SqlResult<Function> resolve_aggregate(std::string_view name, std::span<const Type> arguments) {
  OverloadResolver resolver(name, arguments, false);
  const bool lacks_order = (name == "min" || name == "max") && arguments.size() == 1 &&
                           lists_word("bool bytea uuid json jsonb", native_name(arguments[0]));
  if (!lacks_order) resolver.consider(aggregate_overloads());
  return resolver.best();
}

}  // namespace logquake::postgres
