# What every target is compiled with.

add_library(halab_options INTERFACE)
include(HalabQuick)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # It takes each reference that a function returns for one to the function's temporary arguments, and an optional that
    # is moved for one that has no value.
    target_compile_options(halab_options INTERFACE -Wno-dangling-reference -Wno-maybe-uninitialized)
endif()
target_compile_options(halab_options INTERFACE -Wall -Wextra -Wpedantic -Wnon-virtual-dtor -Woverloaded-virtual)
# Qt requires -fPIC, with which GCC would not inline any function that another library could replace at run time.
target_compile_options(halab_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
# Assertions name their file as it stands in the project, not the folder of whoever built it.
target_compile_options(halab_options INTERFACE -fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=)
if(HALAB_WARNINGS_AS_ERRORS)
    target_compile_options(halab_options INTERFACE -Werror)
endif()
target_compile_definitions(halab_options INTERFACE
    QT_NO_CAST_FROM_BYTEARRAY QT_NO_KEYWORDS QT_NO_FOREACH
    HALAB_VERSION="${PROJECT_VERSION}")

if(NOT HALAB_SANITIZE AND NOT CMAKE_BUILD_TYPE STREQUAL "Debug")
    # GCC's library would check each access in unoptimised code, which is most of the program that run.sh builds.
    target_compile_definitions(halab_options INTERFACE _GLIBCXX_NO_ASSERTIONS)
endif()

if(HALAB_SANITIZE OR HALAB_FUZZ)
    add_compile_options(-fsanitize=address,undefined -fno-omit-frame-pointer -fno-sanitize-recover=undefined)
    add_link_options(-fsanitize=address,undefined)
endif()

if(HALAB_FUZZ)
    add_compile_options(-fsanitize=fuzzer-no-link)
endif()
