# shellcheck shell=bash
# What ./quickstart and ./check share: talking, packages, presets. Sourced from the project's folder.

started=$(date +%s)

# Compilers allocate gigabytes in small pieces: with jemalloc and large pages Clang takes an eighth less time.
with_quick_memory() {
  if ! PATH=$PATH:/sbin ldconfig -p 2>/dev/null | grep libjemalloc.so.2 >/dev/null; then "$@"; else
    LD_PRELOAD=libjemalloc.so.2 MALLOC_CONF=thp:always "$@"
  fi
}

as_minutes() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }
elapsed() { as_minutes $(($(date +%s) - started)); }

steps=() # "second at which it began, its name"
step() {
  steps+=("$(($(date +%s) - started)) $*")
  printf '\n==> [%s] %s\n' "$(elapsed)" "$*"
}

# The steps so far that took ten seconds or longer.
say_where_time_went() {
  local at
  for ((at = 0; at + 1 < ${#steps[@]}; at++)); do
    local took=$((${steps[at + 1]%% *} - ${steps[at]%% *}))
    if [ "$took" -ge 10 ]; then say "$(as_minutes "$took") ${steps[at]#* }"; fi
  done
}
say() { printf '    %s\n' "$*"; }
give_up() {
  printf '\n%s: %s\n' "$0" "$*" >&2
  exit 125
}

# wanted_packages [MARK...]: the unmarked packages of cmake/debian-packages.txt, and those with these marks.
wanted_packages() {
  sed -e 's/#.*//' cmake/debian-packages.txt | while read -r first second; do
    case "$first" in
      '') ;;
      *:) if [[ " $* " == *" ${first%:} "* ]]; then echo "$second"; fi ;;
      *) echo "$first" ;;
    esac
  done
}

is_installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

as_root() {
  if [ "$(id -u)" = 0 ]; then
    "$@"
  elif command -v sudo >/dev/null && { sudo -n true 2>/dev/null || [ -t 0 ]; }; then
    sudo "$@"
  else
    give_up "installing packages needs root: run '$*' as root, then start again"
  fi
}

# The command that installs the program's libraries on a distribution without apt-get.
other_packages() {
  local names
  # shellcheck disable=SC1091
  names=$(. /etc/os-release 2>/dev/null && echo "${ID:-} ${ID_LIKE:-}")
  case " $names " in
    *" fedora "* | *" rhel "*) grep '^dnf ' docs/installing.md ;;
    *" arch "*) grep '^pacman ' docs/installing.md ;;
    *) echo "(your distribution's names for) $(wanted_packages | tr '\n' ' ')" ;;
  esac
}

# install_packages [MARK...]: installs the wanted packages that are missing, and nothing else.
install_packages() {
  if ! command -v dpkg-query >/dev/null || ! command -v apt-get >/dev/null; then
    say "There is no apt-get, so nothing is installed. If the build lacks something, install as root:"
    say "  $(other_packages)"
    if [ $# -gt 0 ]; then say "Debian's names of all that this command needs: $(wanted_packages "$@" | tr '\n' ' ')"; fi
    return
  fi
  local missing="" package
  for package in $(wanted_packages "$@"); do
    is_installed "$package" || missing="$missing $package"
  done
  if [ -z "$missing" ]; then
    say "nothing is missing"
    return
  fi
  say "installing:$missing"
  as_root apt-get update -qq || give_up "apt-get update failed"
  # shellcheck disable=SC2086  # a list of words
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $missing >/dev/null ||
    give_up "apt-get could not install:$missing"
}

# bare_debian FOLDER CODENAME [debootstrap's options]: a minimal Debian, with this machine's way to its packages.
bare_debian() {
  local mirror
  # shellcheck disable=SC2016  # apt-get's own words
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Codename: bookworm' | head -n 1)
  as_root debootstrap --variant=minbase "${@:3}" "$2" "$1" "$mirror" &&
    as_root cp -r /etc/apt/apt.conf.d "$1/etc/apt/"
}

# Installs the tools of packaging/tools.txt, and sets $python_tools to their folder.
use_python_tools() {
  local tools=$PWD/build/python-tools
  if ! cmp -s packaging/tools.txt "$tools/tools.txt"; then
    python3 -m venv --clear "$tools" && "$tools/bin/pip" install --quiet -r packaging/tools.txt &&
      cp packaging/tools.txt "$tools/" || return 1
  fi
  python_tools=$tools/bin
  export python_tools
}

# Installs conda-forge's actionlint, and sets $conda_tools to its folder. Fails without micromamba.
use_conda_tools() {
  conda_tools=$PWD/build/conda-tools/bin
  export conda_tools
  [ -x "$conda_tools/actionlint" ] || {
    command -v micromamba >/dev/null &&
      micromamba create --quiet --yes --prefix "${conda_tools%/bin}" --channel conda-forge actionlint
  }
}

has_toolchain() {
  [ "$("${CXX:-g++}" -dumpversion 2>/dev/null | cut -d . -f 1)" -ge 16 ] 2>/dev/null &&
    printf '4.4\n%s\n' "$(cmake --version 2>/dev/null | awk 'NR == 1 { print $3 }')" | sort -CV
}

# Where GCC 16 or CMake 4.4 is missing, this puts conda-forge's on the PATH.
use_toolchain() {
  local prefix=$PWD/build/toolchain driver
  has_toolchain && return
  if [ ! -x "$prefix/path/g++" ]; then
    command -v micromamba >/dev/null || give_up "the build needs GCC 16 and CMake 4.4: install them, or micromamba, which then fetches them"
    micromamba create --quiet --yes --prefix "$prefix" --channel conda-forge gxx=16 cmake=4.4 ||
      give_up "micromamba could not install GCC 16 and CMake 4.4"
    mkdir -p "$prefix/path"
    ln -sf ../bin/{cmake,ctest} "$prefix/path/"
    # The system's own headers and libraries take the place of conda-forge's.
    for driver in gcc g++; do
      printf '#!/bin/sh\nexec "%s" --sysroot=/ "$@"\n' "$prefix/bin/$driver" >"$prefix/path/$driver"
      chmod +x "$prefix/path/$driver"
    done
  fi
  export PATH=$prefix/path:$PATH CXX=$prefix/path/g++
}

# How many compilers fit: one a core, and 3.2 GB of memory each.
jobs() {
  local cores memory fitting
  cores=$(nproc 2>/dev/null || echo 1)
  memory=$(awk '/^MemAvailable:/ {print $2}' /proc/meminfo 2>/dev/null || true)
  fitting=$((${memory:-6400000} / 3200000))
  [ "$fitting" -ge 1 ] || fitting=1
  if [ "$cores" -lt "$fitting" ]; then echo "$cores"; else echo "$fitting"; fi
}

# configure PRESET [cmake's options]
configure() {
  use_toolchain
  cmake --preset "$@" -D "CMAKE_CXX_COMPILER_LAUNCHER=$PWD/cmake/compile" >"build/$1.configure.log" 2>&1 || {
    cat "build/$1.configure.log"
    return 1
  }
  say "configured the preset $1"
}

# build PRESET [TARGET...]
build() {
  local preset=$1
  shift
  NINJA_STATUS='    [%f/%t] ' with_quick_memory cmake --build --preset "$preset" --parallel "$(jobs)" ${1:+--target "$@"}
}
