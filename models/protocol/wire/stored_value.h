// Writes a described structure in Kafka's flexible encoding, for logs that only models read.
#pragma once

#include <optional>

#include "models/protocol/wire/field_reader.h"
#include "models/protocol/wire/field_writer.h"

namespace logquake::kafka::wire {

template <class T>
Bytes to_stored(const T& value) {
  Writer out;
  FieldWriter(out, {.is_flexible = true}).structure(value);
  return std::move(out).take();
}

/// Nothing if the bytes are damaged.
template <class T>
std::optional<T> from_stored(ByteView bytes) {
  Reader in(bytes);
  T value;
  FieldReader(in, {.is_flexible = true}).structure(value);
  if (!in.ok()) return std::nullopt;
  return value;
}

}  // namespace logquake::kafka::wire
