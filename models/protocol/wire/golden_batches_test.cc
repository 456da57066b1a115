// Record batches that Kafka 3.7.0 wrote, in every codec and every magic.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "models/protocol/wire/golden_testing.h"
#include "models/protocol/wire/old_message.h"
#include "models/protocol/wire/record_batch.h"
#include "sim/base/format.h"
#include "sim/testing/hex.h"

namespace logquake::kafka::wire {
namespace {

using sim::testing::from_hex;

std::string text_of_value(const std::optional<Bytes>& value) {
  return value ? "\"" + to_hex(*value) + "\"" : "-";
}

// As the recording writes records.
std::string lines_of(const RecordBatch& batch) {
  std::string lines;
  for (const auto& [delta, record] : batch.records) {
    lines += format("  {} {} {} {}", batch.header.base_offset + delta, record.timestamp,
                    text_of_value(record.key), text_of_value(record.value));
    for (const auto& header : record.headers) {
      lines += " " + to_hex(view_of(header.key)) + "=" + text_of_value(header.value);
    }
    lines += "\n";
  }
  return lines;
}

// All whole batches in the bytes; what is cut off at the end is left out.
std::string decoded(ByteView bytes) {
  std::string lines;
  while (bytes.size() > 16) {
    const bool is_old = bytes[16] < std::byte{2};
    const auto batch = is_old ? decode_old_message(bytes) : decode(bytes);
    if (!batch) return lines.empty() ? to_string(batch.error()) : lines;
    lines += lines_of(*batch);
    bytes = bytes.subspan(batch->header.total_bytes());
  }
  return lines;
}

// K-LOG-19.
TEST(GoldenBatches, HoldTheRecordsThatKafkaReads) {
  auto text = open_recording("batches.txt.gz");
  std::string what;
  std::string found;
  std::string expected;
  int count = 0;
  const auto compare = [&] { EXPECT_EQ(found, expected) << what; };
  for (std::string line; std::getline(text, line);) {
    if (line.starts_with('#')) continue;
    if (line.starts_with(' ')) {
      expected += line + "\n";
      continue;
    }
    compare();
    const auto hex = line.find(' ', line.find(' ') + 1) + 1;
    const auto end = line.find(' ', hex);
    what = line.substr(end + 1) + ", " + line.substr(6, hex - 7);
    found = decoded(from_hex(line.substr(hex, end - hex)));
    expected.clear();
    ++count;
  }
  compare();

  EXPECT_EQ(count, 33);
}

}  // namespace
}  // namespace logquake::kafka::wire
