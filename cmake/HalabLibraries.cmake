# Finds the dependencies of the desktop build. HalabBrowser.cmake does the same for the web build.
include(CheckSourceCompiles)
check_source_compiles(CXX [[
    #include <version>
    #if _GLIBCXX_RELEASE < 16 || (defined(__clang__) && __clang_major__ < 22)
    #error
    #endif
    int main() { }]] HALAB_HAS_RECENT_COMPILER)
if(NOT HALAB_HAS_RECENT_COMPILER)
    message(FATAL_ERROR "HA Lab needs GCC 16, or Clang 22 with the C++ library of GCC 16, or later versions. "
        "${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}.")
endif()
find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network Gui Widgets Charts)
find_package(yaml-cpp 0.7 REQUIRED)
if(NOT TARGET yaml-cpp::yaml-cpp) # the target name since yaml-cpp 0.8
    add_library(yaml-cpp::yaml-cpp ALIAS yaml-cpp)
endif()
find_package(Protobuf REQUIRED)
find_package(ZLIB REQUIRED)
find_package(Snappy REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET re2)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(ZIP REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(QRCODEGEN IMPORTED_TARGET qrcodegencpp) # without it, a class shows only its address
pkg_check_modules(READLINE REQUIRED IMPORTED_TARGET readline>=7)
# Its flags set _XOPEN_SOURCE, which conflicts with the precompiled headers.
set_property(TARGET PkgConfig::READLINE PROPERTY INTERFACE_COMPILE_OPTIONS)
include(HalabPortable)
