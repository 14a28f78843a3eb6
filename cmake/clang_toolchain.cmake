# Toolchain file of the development presets. Clang compiles unoptimised code and reads precompiled headers about twice
# as fast as GCC. Debian 12's unversioned clang++ is too old for C++20 ranges, so clang++-16 is tried first.
find_program(CMAKE_CXX_COMPILER NAMES clang++-16 clang++ REQUIRED)
