// Marks the few functions in which hunts spend their time.
#pragma once

// Most libraries are built at -O1, where even std::string's destructor is a call. Inlining
// everywhere doubles the compile time, so a profile chooses: all that a hot function calls in its
// library is inlined into it, except other hot functions and format(). Mark no function that
// reaches much rarely used code: it costs compile time and fiber stack.
// The shipped program leaves inlining to the compiler and its profile.
#if defined(__OPTIMIZE__) && !defined(__clang__) && !defined(LOGQUAKE_OPTIMISE_ALL)
#define LOGQUAKE_HOT [[gnu::flatten, gnu::noinline]]
#else
#define LOGQUAKE_HOT
#endif
