# Targets of the web build, which web/build.sh runs.

# Writes the index of the labs during the build.
add_executable(index_labs index_labs.cpp)
target_link_libraries(index_labs PRIVATE halab_options halab::lab halab::lint embind)
target_link_options(index_labs PRIVATE -O1 -sNODERAWFS=1 -sEXIT_RUNTIME=1)

# The GUI, loaded by web/page. Labs, their configurations, time zones and fonts are preloaded into its file system.
qt_add_executable(halab ${CMAKE_SOURCE_DIR}/app/window_main.cpp places.cpp reader.cpp)
target_link_libraries(halab PRIVATE halab_app)
set(files labs@/share/halab/labs conf@/share/halab/conf)
list(TRANSFORM files PREPEND ${CMAKE_SOURCE_DIR}/)
list(APPEND files /usr/share/zoneinfo@/usr/share/zoneinfo)
foreach(weight Regular SemiBold)
    list(APPEND files /usr/share/fonts/opentype/inter/Inter-${weight}.otf@/fonts/Inter-${weight}.otf)
endforeach()
file(GLOB_RECURSE contents CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/labs/* ${CMAKE_SOURCE_DIR}/conf/*)
file(GLOB translations CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/translations/halab_*.ts)
list(TRANSFORM translations REPLACE "^.*/halab_(.*)\\.ts$" "\\1" OUTPUT_VARIABLE languages)
foreach(language ${languages})
    set(index ${CMAKE_CURRENT_BINARY_DIR}/index.${language}.json)
    add_custom_command(OUTPUT ${index} DEPENDS index_labs ${contents} VERBATIM
        COMMAND node $<TARGET_FILE:index_labs> ${CMAKE_SOURCE_DIR}/labs ${language} ${index})
    list(APPEND indexes ${index})
    list(APPEND files ${index}@/share/halab/labs/index.${language}.json)
endforeach()
target_sources(halab PRIVATE ${indexes})
list(TRANSFORM files PREPEND "SHELL:--preload-file ")
target_link_options(halab PRIVATE ${files})
if(HALAB_QUICK_PAGE) # with the cheap size reductions that -Os includes
    target_link_options(halab PRIVATE -O1 -Wl,--compress-relocations -Wl,--strip-debug)
else()
    target_link_options(halab PRIVATE -Os)
endif()
set_target_properties(halab PROPERTIES QT_WASM_EXTRA_EXPORTED_METHODS "addRunDependency,removeRunDependency")
set_target_properties(halab PROPERTIES LINK_DEPENDS "${contents};${indexes}")

# `halab grade` for Node.js. It reads labs from the real file system, like the desktop build.
add_executable(grade grade.cpp)
target_link_libraries(grade PRIVATE halab_commands embind)
target_link_options(grade PRIVATE -O1 -sNODERAWFS=1 -sEXIT_RUNTIME=1) # -O1 links in seconds

# The released page is optimised for size, except for these small modules, which run for every sample or message.
if(NOT HALAB_QUICK_PAGE)
    foreach(module base host model exposition tsdb promql memberlist)
        target_compile_options(halab_${module} PRIVATE $<$<CONFIG:Release>:-O2>)
    endforeach()
endif()
