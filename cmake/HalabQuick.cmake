# -DHALAB_QUICK_BUILD=ON: the tools and settings that only shorten the build, chosen on a machine with two cores.
# HalabMoc.cmake and app/CMakeLists.txt look at the option, too.

find_program(HALAB_CCACHE ccache)
if(HALAB_CCACHE)
    # By what the compiler says it has read: asking the preprocessor first takes as long as reading Qt's headers again.
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1 ${HALAB_CCACHE})
endif()

# Archives that name their pieces, and hold no copy.
set(CMAKE_CXX_ARCHIVE_CREATE "<CMAKE_AR> qcs --thin <TARGET> <OBJECTS>")
set(CMAKE_CXX_ARCHIVE_FINISH "")

find_program(HALAB_MOLD mold)
if(HALAB_MOLD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 12.1)
    add_link_options(-fuse-ld=mold)
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU") # less looking for garbage in the compiler's memory: a twentieth of the time
    target_compile_options(halab_options INTERFACE $<$<CONFIG:Release>:--param=ggc-min-heapsize=1000000>)
endif()
