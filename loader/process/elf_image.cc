#include "loader/process/elf_image.h"

#include <elf.h>
#include <sys/mman.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <utility>
#include <vector>

#include "loader/base/channel.h"
#include "loader/process/memory.h"

namespace logquake::loader {
namespace {

Elf64_Ehdr elf_header_of(const File& file) {
  Elf64_Ehdr header{};
  file.read_at({word_cast<char*>(&header), sizeof header}, 0);
  return header;
}

bool map_segment(const File& file, const Elf64_Phdr& segment, long base) {
  const long start = page_floor(base + segment.p_vaddr);
  const long file_end = base + segment.p_vaddr + segment.p_filesz;
  const long end = base + segment.p_vaddr + segment.p_memsz;
  const int protection = PROT_READ | (segment.p_flags & PF_W ? PROT_WRITE : 0) |
                         (segment.p_flags & PF_X ? PROT_EXEC : 0);
  if (end > file_end &&
      map_memory(start, end - start, protection, anonymous_mapping | MAP_FIXED) < 0)
    return false;
  if (segment.p_filesz == 0) return true;
  if (std::cmp_greater(segment.p_offset + segment.p_filesz, file.status().st_size)) return false;
  if (file.map(start, file_end - start, protection, MAP_PRIVATE | MAP_FIXED,
               page_floor(segment.p_offset)) < 0)
    return false;
  if (end > file_end && (protection & PROT_WRITE))
    std::memset(word_cast<void*>(file_end), 0, page_ceiling(file_end) - file_end);
  return true;
}

}  // namespace

bool is_x86_64_elf(const File& file) {
  const auto header = elf_header_of(file);
  return std::memcmp(header.e_ident, ELFMAG, SELFMAG) == 0 &&
         header.e_ident[EI_CLASS] == ELFCLASS64 && header.e_machine == EM_X86_64;
}

ElfImage map_elf(const File& file) {
  const auto header = elf_header_of(file);
  std::vector<Elf64_Phdr> segments(header.e_phnum);
  file.read_at({word_cast<char*>(segments.data()), segments.size() * sizeof(Elf64_Phdr)},
               header.e_phoff);
  long size = 0;
  for (const auto& segment : segments) {
    if (segment.p_type == PT_LOAD) size = segment.p_vaddr + segment.p_memsz;
  }
  if (size == 0) fail(file.path() + " is not an executable");

  ElfImage image{.base = header.e_type == ET_DYN ? map_memory(0, size, PROT_NONE) : 0,
                 .program_header_count = header.e_phnum};
  image.entry = image.base + header.e_entry;
  for (const auto& segment : segments) {
    if (segment.p_type == PT_INTERP) {
      image.interpreter.resize(std::min<std::size_t>(segment.p_filesz - 1, page_bytes));
      file.read_at(image.interpreter, segment.p_offset);
    } else if (segment.p_type == PT_LOAD) {
      if (image.program_headers == 0)
        image.program_headers = image.base + segment.p_vaddr - segment.p_offset + header.e_phoff;
      if (!map_segment(file, segment, image.base))
        fail("cannot map " + file.path() + " into memory: it is damaged, or on a noexec mount");
    }
  }
  return image;
}

}  // namespace logquake::loader
