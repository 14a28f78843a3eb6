# Builds HA Lab's dependencies for WebAssembly; run by web/build.sh. SOURCES contains one unpacked Debian source
# package per library. cmake/HalabBrowser.cmake imports the installed files.
cmake_minimum_required(VERSION 4.4)
project(halab-libraries LANGUAGES C CXX)
set(CMAKE_CXX_STANDARD 17)
add_compile_options(-fwasm-exceptions -w)
add_compile_definitions(NDEBUG)

# halab_library(NAME FOLDER PATTERN...): builds and installs lib/libNAME.a from the matching sources in FOLDER.
function(halab_library name folder)
    list(TRANSFORM ARGN PREPEND ${SOURCES}/${folder}/ OUTPUT_VARIABLE patterns)
    file(GLOB sources ${patterns})
    add_library(${name} STATIC ${sources})
    install(TARGETS ${name} ARCHIVE DESTINATION lib)
endfunction()

# halab_headers(FOLDER DESTINATION PATTERN...): installs the matching headers into include/DESTINATION.
function(halab_headers folder destination)
    list(TRANSFORM ARGN PREPEND ${SOURCES}/${folder}/ OUTPUT_VARIABLE patterns)
    file(GLOB headers ${patterns})
    install(FILES ${headers} DESTINATION include/${destination})
endfunction()

halab_library(z zlib *.c)
target_compile_definitions(z PRIVATE HAVE_UNISTD_H)
halab_headers(zlib . zlib.h zconf.h)

# libzip's own build probes the system for over two minutes under Emscripten, so these are its results.
block()
    set(generated ${CMAKE_BINARY_DIR}/libzip)
    foreach(feature FILENO FCHMOD FSEEKO FTELLO LOCALTIME_R SNPRINTF STRCASECMP STRDUP STRTOLL STRTOULL STDBOOL_H STRINGS_H UNISTD_H)
        set(HAVE_${feature} 1)
    endforeach()
    foreach(bits 8 16 32 64)
        set(ZIP_INT${bits}_T int${bits}_t)
        set(ZIP_UINT${bits}_T uint${bits}_t)
    endforeach()
    set(LIBZIP_TYPES_INCLUDE "#include <inttypes.h>")
    set(SIZEOF_OFF_T 8)
    set(SIZEOF_SIZE_T 4)
    set(ZIP_STATIC 1)
    configure_file(${SOURCES}/libzip/config.h.in ${generated}/config.h)
    configure_file(${SOURCES}/libzip/zipconf.h.in ${generated}/zipconf.h)
    execute_process(COMMAND ${CMAKE_COMMAND} -D PROJECT_SOURCE_DIR=${SOURCES}/libzip -P ${SOURCES}/libzip/cmake/GenerateZipErrorStrings.cmake
        WORKING_DIRECTORY ${generated} COMMAND_ERROR_IS_FATAL ANY)
    file(GLOB files RELATIVE ${SOURCES}/libzip ${SOURCES}/libzip/lib/*.c)
    list(FILTER files EXCLUDE REGEX "_(bzip2|xz|zstd|crypto|uwp|win32|winzip)")
    halab_library(zip libzip ${files})
    target_sources(zip PRIVATE ${generated}/zip_err_str.c)
    target_include_directories(zip PRIVATE ${generated} ${SOURCES}/libzip/lib ${SOURCES}/zlib)
    halab_headers(libzip . lib/zip.h)
    install(FILES ${generated}/zipconf.h DESTINATION include)
endblock()

halab_library(zstd libzstd lib/common/*.c lib/compress/*.c lib/decompress/*.c)
halab_headers(libzstd . lib/zstd.h lib/zstd_errors.h)

halab_library(xxhash xxhash xxhash.c)
halab_headers(xxhash . xxhash.h xxh3.h)

halab_library(yaml libyaml src/*.c)
target_include_directories(yaml PRIVATE ${SOURCES}/libyaml/include)
target_compile_definitions(yaml PRIVATE YAML_VERSION_MAJOR=0 YAML_VERSION_MINOR=2 YAML_VERSION_PATCH=5 YAML_VERSION_STRING="0.2.5")
halab_headers(libyaml . include/yaml.h)

halab_library(yaml-cpp yaml-cpp src/*.cpp)
target_include_directories(yaml-cpp PRIVATE ${SOURCES}/yaml-cpp/include)
target_compile_definitions(yaml-cpp PRIVATE YAML_CPP_STATIC_DEFINE)
install(DIRECTORY ${SOURCES}/yaml-cpp/include/ DESTINATION include)

set(HAVE_SYS_UIO_H_01 1)
set(PROJECT_VERSION_MAJOR 1)
set(PROJECT_VERSION_MINOR 2)
set(PROJECT_VERSION_PATCH 2)
configure_file(${SOURCES}/snappy/snappy-stubs-public.h.in ${CMAKE_BINARY_DIR}/snappy/snappy-stubs-public.h)
halab_library(snappy snappy snappy.cc snappy-sinksource.cc snappy-stubs-internal.cc)
target_include_directories(snappy PRIVATE ${CMAKE_BINARY_DIR}/snappy)
target_compile_definitions(snappy PRIVATE HAVE_BUILTIN_EXPECT=1 HAVE_BUILTIN_CTZ=1)
halab_headers(snappy . snappy.h snappy-sinksource.h)
install(FILES ${CMAKE_BINARY_DIR}/snappy/snappy-stubs-public.h DESTINATION include)

# Debian's source package omits RE2's generated Unicode tables, so regenerate them.
set(re2 ${SOURCES}/re2/re2)
foreach(table unicode_casefold unicode_groups)
    execute_process(COMMAND python3 make_${table}.py WORKING_DIRECTORY ${re2} OUTPUT_FILE ${re2}/${table}.cc COMMAND_ERROR_IS_FATAL ANY)
endforeach()
execute_process(COMMAND perl make_perl_groups.pl WORKING_DIRECTORY ${re2} OUTPUT_FILE ${re2}/perl_groups.cc COMMAND_ERROR_IS_FATAL ANY)
halab_library(re2 re2 re2/*.cc util/rune.cc util/strutil.cc)
target_include_directories(re2 PRIVATE ${SOURCES}/re2)
halab_headers(re2 re2 re2/re2.h re2/stringpiece.h re2/set.h re2/filtered_re2.h)

set(protobuf ${SOURCES}/protobuf/src)
file(STRINGS ${SOURCES}/protobuf/cmake/libprotobuf-lite.cmake files REGEX "src/google/protobuf/.*\\.cc$")
list(TRANSFORM files REPLACE ".*/src/" "src/")
halab_library(protobuf-lite protobuf ${files})
target_include_directories(protobuf-lite PRIVATE ${protobuf})
install(DIRECTORY ${protobuf}/google DESTINATION include FILES_MATCHING PATTERN "*.h" PATTERN "*.inc")

