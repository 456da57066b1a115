#include "loader/process/vdso.h"

#include <elf.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <array>
#include <cstddef>
#include <ctime>
#include <string_view>
#include <utility>

#include "loader/base/machine.h"
#include "loader/process/memory.h"
#include "loader/process/traps.h"

namespace logquake::loader {
namespace {

// Some readings trap all the same, so that a loop that watches the clock lets other threads run.
constexpr unsigned readings_per_trap = 64;
unsigned clock_readings = 0;

// These three run as the program's code, on its stack.
long vdso_clock_gettime(int clock, timespec* time) {
  const bool is_known =
      is_wall_clock(clock) || clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE;
  if (!is_known || ++clock_readings % readings_per_trap == 0)
    return trapped_call(SYS_clock_gettime, clock, word_cast<long>(time), 0);
  machine.now += microsecond;
  *time = to_timespec(is_wall_clock(clock) ? machine.wall_clock() : machine.now);
  return 0;
}

long vdso_gettimeofday(timeval* time, struct timezone* zone) {
  timespec now{};
  vdso_clock_gettime(CLOCK_REALTIME, &now);
  if (time) *time = {now.tv_sec, now.tv_nsec / microsecond};
  if (zone) *zone = {};
  return 0;
}

long vdso_time(long* time) {
  timespec now{};
  vdso_clock_gettime(CLOCK_REALTIME, &now);
  if (time) *time = now.tv_sec;
  return now.tv_sec;
}

// A shared object without code: its symbols point into the loader. glibc expects one segment.
struct VdsoImage {
  Elf64_Ehdr header;
  std::array<Elf64_Phdr, 2> segments;
  std::array<Elf64_Dyn, 8> dynamic;
  std::array<Elf64_Sym, 4> symbols;
  std::array<Elf64_Word, 7> hash_table;
  Elf64_Verdef no_versions;  // Go reads this table without asking whether there is one
  Elf64_Verdaux no_version_name;
  std::array<char, 128> names;
};

}  // namespace

long map_vdso() {
  const long base = map_memory(0, page_bytes, PROT_READ | PROT_WRITE);
  auto& image = *word_cast<VdsoImage*>(base);
  std::size_t names_end = 1;
  const auto add_name = [&](std::string_view name) {
    name.copy(&image.names[names_end], name.size());
    return static_cast<Elf64_Word>(std::exchange(names_end, names_end + name.size() + 1));
  };
  const auto symbol = [&](std::string_view name, auto* function) {
    return Elf64_Sym{.st_name = add_name(name),
                     .st_info = ELF64_ST_INFO(STB_GLOBAL, STT_FUNC),
                     .st_shndx = 1,
                     .st_value = word_cast<Elf64_Addr>(function) - base};
  };
  constexpr auto dynamic = offsetof(VdsoImage, dynamic);

  image.header = {
      .e_ident = {ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
      .e_type = ET_DYN,
      .e_machine = EM_X86_64,
      .e_version = EV_CURRENT,
      .e_phoff = offsetof(VdsoImage, segments),
      .e_ehsize = sizeof(Elf64_Ehdr),
      .e_phentsize = sizeof(Elf64_Phdr),
      .e_phnum = 2};
  image.segments = {{{PT_LOAD, PF_R | PF_X, 0, 0, 0, page_bytes, page_bytes, page_bytes},
                     {PT_DYNAMIC, PF_R, dynamic, dynamic, dynamic, sizeof image.dynamic,
                      sizeof image.dynamic, 8}}};
  image.dynamic = {{{DT_SONAME, {add_name("linux-vdso.so.1")}},
                    {DT_HASH, {offsetof(VdsoImage, hash_table)}},
                    {DT_SYMTAB, {offsetof(VdsoImage, symbols)}},
                    {DT_SYMENT, {sizeof(Elf64_Sym)}},
                    {DT_STRTAB, {offsetof(VdsoImage, names)}},
                    {DT_VERDEF, {offsetof(VdsoImage, no_versions)}},
                    {DT_STRSZ, {sizeof image.names}}}};
  image.symbols[1] = symbol("__vdso_clock_gettime", vdso_clock_gettime);
  image.symbols[2] = symbol("__vdso_gettimeofday", vdso_gettimeofday);
  image.symbols[3] = symbol("__vdso_time", vdso_time);
  image.no_versions = {
      .vd_version = VER_DEF_CURRENT, .vd_flags = VER_FLG_BASE, .vd_aux = sizeof(Elf64_Verdef)};
  image.hash_table = {1, 4, 1, 0, 2, 3, 0};  // one bucket, whose chain has all symbols
  return base;
}

}  // namespace logquake::loader
