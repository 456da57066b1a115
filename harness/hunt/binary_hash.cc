// Identifies the running executable, so that a hunt is resumed only by the same build.
#include <link.h>

#include <cstring>
#include <fstream>
#include <string>
#include <string_view>

#include "harness/hunt/campaign.h"
#include "reports/run_report.h"
#include "sim/base/checksum.h"
#include "sim/base/hash.h"

namespace logquake::scenario {

namespace {

std::string_view build_id_in(std::string_view notes, std::size_t alignment) {
  const auto aligned = [alignment](std::size_t size) {
    return (size + alignment - 1) & ~(alignment - 1);
  };
  for (ElfW(Nhdr) note{}; notes.size() >= sizeof note;) {
    std::memcpy(&note, notes.data(), sizeof note);
    const auto content = aligned(sizeof note + note.n_namesz);
    const auto end = aligned(content + note.n_descsz);
    if (end > notes.size()) break;
    if (note.n_type == NT_GNU_BUILD_ID) return notes.substr(content, note.n_descsz);
    notes.remove_prefix(end);
  }
  return {};
}

/// The linker's hash of the executable. Empty if it was linked without one.
std::string_view build_id() {
  dl_phdr_info program{};
  const auto take_first = [](dl_phdr_info* object, std::size_t, void* into) {
    *static_cast<dl_phdr_info*>(into) = *object;
    return 1;
  };
  ::dl_iterate_phdr(take_first, &program);
  for (const auto& segment : std::span(program.dlpi_phdr, program.dlpi_phnum)) {
    if (segment.p_type != PT_NOTE) continue;
    // NOLINTNEXTLINE(performance-no-int-to-ptr): ELF gives addresses as integers
    const auto* notes = reinterpret_cast<const char*>(program.dlpi_addr + segment.p_vaddr);
    const auto id = build_id_in({notes, segment.p_memsz}, segment.p_align == 8 ? 8 : 4);
    if (!id.empty()) return id;
  }
  return {};
}

}  // namespace

std::string hash_of_this_binary() {
  if (const auto id = build_id(); !id.empty()) return report::hex(hash64(id));
  // Two different CRCs give 64 bits, and the processor computes them much faster than a hash.
  std::ifstream file("/proc/self/exe", std::ios::binary);
  std::string block(1 << 16, ' ');
  Fingerprint digest;
  while (file.read(block.data(), std::ssize(block)).gcount() > 0)
    digest.fold(std::uint64_t{crc32c(view_of(block))} << 32 | crc32_ieee(view_of(block)));
  return file.eof() ? report::hex(digest.value()) : std::string();
}

}  // namespace logquake::scenario
