// Described values whose types were taken away: what reads and writes messages is compiled once, not
// once for each message.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "models/protocol/versions.h"
#include "sim/base/describe.h"

namespace logquake::kafka::wire {

class FieldVisitor;

/// What the codec has to know of a type. Functions that a kind does not need are null.
struct ValueType {
  enum class Kind : std::uint8_t {
    boolean,
    integer,  // also enums and ids
    uuid,
    text,
    bytes,
    records,
    optional,  // of a text, bytes, a list or a structure
    list,
    structure
  };
  struct Held {
    std::byte* first;
    std::size_t count;
  };
  using Fresh = std::unique_ptr<void, void (*)(void*)>;

  Kind kind{};
  std::size_t bytes = 0;  // in memory; those of an integer are the same on the wire
  bool (*equal)(const void* one, const void* other) = nullptr;

  std::int64_t (*get)(const void* integer) = nullptr;
  void (*set)(void* integer, std::int64_t value) = nullptr;

  const ValueType* inner = nullptr;  // what an optional or a list holds
  Held (*held)(void* container) = nullptr;
  void (*clear)(void* container) = nullptr;
  void* (*add)(void* container) = nullptr;

  void (*visit)(void* structure, FieldVisitor& visitor) = nullptr;
  Fresh (*fresh)() = nullptr;  // a structure as it begins
};

template <class T>
constexpr ValueType make_value_type();
template <class T>
inline constexpr ValueType value_type = make_value_type<T>();

struct Value {
  void* at;
  const ValueType* type;

  template <class T>
  T& as() const {
    return *static_cast<T*>(at);
  }
};

/// Values are visited by readers and writers alike; a writer leaves what it visits as it is.
template <class T>
Value value_of(const T& value) {
  return {const_cast<T*>(&value), &value_type<T>};
}

/// Receives the fields of a structure, one call each, in the order of the description.
class FieldVisitor {
 public:
  virtual ~FieldVisitor() = default;
  template <class Field>
  void operator()(std::string_view name, Field& field) {
    visit(FieldVersions{}, name, value_of(field));
  }
  template <class Field>
  void operator()(const FieldVersions& versions, std::string_view name, Field& field) {
    visit(versions, name, value_of(field));
  }
  void operator()(const FieldVersions& versions, std::string_view name, std::string& text,
                  bool& is_null) {
    visit_nullable(versions, name, text, is_null);
  }

 protected:
  virtual void visit(const FieldVersions& versions, std::string_view name, Value field) = 0;
  virtual void visit_nullable(const FieldVersions& versions, std::string_view name,
                              std::string& text, bool& is_null) = 0;
};

namespace detail {

template <class Integer, class T>
std::int64_t integer_in(const T& value) {
  if constexpr (is_id<T>) {
    return static_cast<std::int64_t>(value.value());
  } else {
    return static_cast<std::int64_t>(static_cast<Integer>(value));
  }
}

template <class Integer, class T>
constexpr void describe_integer(ValueType& type) {
  type.kind = ValueType::Kind::integer;
  type.get = [](const void* at) { return integer_in<Integer>(*static_cast<const T*>(at)); };
  type.set = [](void* at, std::int64_t value) {
    *static_cast<T*>(at) = static_cast<T>(static_cast<Integer>(value));
  };
}

template <class T>
constexpr void describe_container(ValueType& type) {
  using Inner = typename T::value_type;
  type.inner = &value_type<Inner>;
  type.clear = [](void* at) { *static_cast<T*>(at) = T(); };
  if constexpr (logquake::detail::is_optional<T>) {
    type.kind = ValueType::Kind::optional;
    type.held = [](void* at) {
      auto& optional = *static_cast<T*>(at);
      return ValueType::Held{optional ? reinterpret_cast<std::byte*>(&*optional) : nullptr,
                             optional ? std::size_t{1} : 0};
    };
    type.add = [](void* at) -> void* { return &static_cast<T*>(at)->emplace(); };
  } else {
    type.kind = ValueType::Kind::list;
    type.held = [](void* at) {
      auto& list = *static_cast<T*>(at);
      return ValueType::Held{reinterpret_cast<std::byte*>(list.data()), list.size()};
    };
    type.add = [](void* at) -> void* { return &static_cast<T*>(at)->emplace_back(); };
  }
}

template <class T>
constexpr void describe_structure(ValueType& type) {
  type.kind = ValueType::Kind::structure;
  type.visit = [](void* at, FieldVisitor& visitor) { static_cast<T*>(at)->io(visitor); };
  type.fresh = [] {
    return ValueType::Fresh(std::make_unique<T>().release(),
                            [](void* at) { std::unique_ptr<T>(static_cast<T*>(at)).reset(); });
  };
}

}  // namespace detail

template <class T>
constexpr ValueType make_value_type() {
  using Kind = ValueType::Kind;
  ValueType type;
  type.bytes = sizeof(T);
  type.equal = [](const void* one, const void* other) {
    return *static_cast<const T*>(one) == *static_cast<const T*>(other);
  };
  if constexpr (std::is_same_v<T, bool>) {
    type.kind = Kind::boolean;
  } else if constexpr (std::is_enum_v<T>) {
    detail::describe_integer<std::underlying_type_t<T>, T>(type);
  } else if constexpr (is_id<T>) {
    detail::describe_integer<typename T::rep, T>(type);
  } else if constexpr (std::is_integral_v<T>) {
    detail::describe_integer<T, T>(type);
  } else if constexpr (std::is_same_v<T, Uuid>) {
    type.kind = Kind::uuid;
  } else if constexpr (std::is_same_v<T, std::string>) {
    type.kind = Kind::text;
  } else if constexpr (std::is_same_v<T, Bytes>) {
    type.kind = Kind::bytes;
  } else if constexpr (std::is_same_v<T, RecordData>) {
    type.kind = Kind::records;
  } else if constexpr (logquake::detail::is_optional<T> || logquake::detail::is_vector<T>) {
    detail::describe_container<T>(type);
  } else {
    detail::describe_structure<T>(type);
  }
  return type;
}

}  // namespace logquake::kafka::wire
