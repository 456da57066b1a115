# Writes the commit of SOURCE_DIR into the C++ file OUTPUT, and leaves the file alone if it has not changed.
cmake_minimum_required(VERSION 4.4)

# With --git-dir, git does not search upward and find the repository of a project that contains this one.
execute_process(COMMAND git --git-dir=${SOURCE_DIR}/.git rev-parse --verify --quiet HEAD
  OUTPUT_VARIABLE commit ERROR_QUIET)
# `git archive` fills in this file. In the archive of an enclosing project it would hold that project's commit.
if("${commit}" STREQUAL "" AND TOP_LEVEL)
  file(READ ${CMAKE_CURRENT_LIST_DIR}/archived_commit.txt commit)
endif()
string(REGEX MATCH "^[0-9a-f]+" commit "${commit}")
string(SUBSTRING "${commit}" 0 12 commit)
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT "extern const char* const logquake_commit = \"${commit}\";\n")
