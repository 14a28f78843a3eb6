# Finds the dependencies of the web build, which web/build.sh has compiled: Qt through CMAKE_PREFIX_PATH, the others in
# HALAB_LIBRARIES. The targets have the same names as in the desktop build.
set(QT_SKIP_AUTO_PLUGIN_INCLUSION OFF) # with Debian's default, the platform plugin would be missing
find_package(Qt6 6.8 REQUIRED COMPONENTS Core Network Gui Widgets)

# halab_library(TARGET [NAME]): imports the shared include directory and, if NAME is given, lib/libNAME.a.
function(halab_library target)
    add_library(${target} INTERFACE IMPORTED)
    target_include_directories(${target} INTERFACE ${HALAB_LIBRARIES}/include)
    if(ARGN)
        target_link_libraries(${target} INTERFACE ${HALAB_LIBRARIES}/lib/lib${ARGN}.a)
    endif()
endfunction()
halab_library(yaml-cpp::yaml-cpp yaml-cpp)
halab_library(PkgConfig::YAML yaml)
halab_library(PkgConfig::RE2 re2)
halab_library(PkgConfig::XXHASH xxhash)
halab_library(PkgConfig::ZSTD zstd)
halab_library(ZLIB::ZLIB z)
halab_library(PkgConfig::ZIP zip)
halab_library(Snappy::snappy snappy)
halab_library(crypt) # part of Emscripten's C library

set(Protobuf_INCLUDE_DIR ${HALAB_LIBRARIES}/include)
set(Protobuf_LIBRARY ${HALAB_LIBRARIES}/lib/libprotobuf-lite.a)
set(Protobuf_LITE_LIBRARY ${Protobuf_LIBRARY})
set(Protobuf_PROTOC_EXECUTABLE /usr/bin/protoc)
find_package(Protobuf MODULE REQUIRED)

add_compile_options(-fwasm-exceptions "SHELL:$<$<COMPILE_LANGUAGE:CXX>:-include ${CMAKE_SOURCE_DIR}/engine/core/host/browser/from_chars.h>")
add_link_options(-fwasm-exceptions)
