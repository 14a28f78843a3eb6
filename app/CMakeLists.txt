# The command line: all that needs no display.
file(GLOB_RECURSE command_sources CONFIGURE_DEPENDS
    ${CMAKE_CURRENT_SOURCE_DIR}/cli/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/cli/*.h
    ${CMAKE_CURRENT_SOURCE_DIR}/common/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/common/*.h)
halab_choose_sources(command_sources)
if(HALAB_INSTALL_BUILD) # what runs for each event and each state of a lab
    halab_match_sources(hot_command_sources command_sources ${CMAKE_CURRENT_SOURCE_DIR} common/node_state/.*_history)
    list(REMOVE_ITEM command_sources ${hot_command_sources})
endif()
add_library(halab_commands STATIC ${command_sources})
set_target_properties(halab_commands PROPERTIES LINKER_LANGUAGE CXX)
target_include_directories(halab_commands PUBLIC ${CMAKE_SOURCE_DIR}/app)
target_link_libraries(halab_commands PUBLIC halab::engine PRIVATE $<TARGET_NAME_IF_EXISTS:PkgConfig::READLINE>)
file(RELATIVE_PATH data_from_programs ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_DATADIR})
target_compile_definitions(halab_commands PRIVATE HALAB_DATA_FROM_PROGRAMS="${data_from_programs}") # usually ../share
set_source_files_properties(cli/lesson/line_editor.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
halab_use_shared_pch(halab_commands pch_labs)
halab_add_translations(halab_commands)
halab_embed(halab_commands resources/glossary.yaml)
if(hot_command_sources)
    halab_add_hot_sources(halab_commands ${hot_command_sources})
    halab_use_shared_pch(halab_commands_hot pch_labs_hot)
endif()

# The window as a library, so that tests can link it.
file(GLOB_RECURSE app_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/gui/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/gui/*.h)
halab_choose_sources(app_sources)
if(HALAB_INSTALL_BUILD) # what runs for each event and each frame
    halab_match_sources(hot_app_sources app_sources ${CMAKE_CURRENT_SOURCE_DIR}/gui session/message_animator session/past_moment
        session/presentation_queue session/view_history views/lanes/ views/sequence/sequence_items
        views/sequence/sequence_rows views/topology/.*paint views/topology/link_label views/topology/message_layer)
    list(REMOVE_ITEM app_sources ${hot_app_sources})
endif()
halab_moc(app_sources ${CMAKE_CURRENT_BINARY_DIR}/moc)
add_library(halab_app STATIC ${app_sources})
set_target_properties(halab_app PROPERTIES LINKER_LANGUAGE CXX)
# Half of the sources are outputs of moc, most of them empty.
if(CMAKE_BUILD_TYPE STREQUAL Debug) # shortens the build after an edit, and lengthens the first one
    set_target_properties(halab_app PROPERTIES UNITY_BUILD_BATCH_SIZE 8)
else()
    set_target_properties(halab_app PROPERTIES UNITY_BUILD_BATCH_SIZE 128)
endif()
halab_embed(halab_app resources/note_headings.txt)
halab_precompile(halab_app cmake/pch/window.h)
add_dependencies(halab_app generated_sources_of_engine)
target_link_libraries(halab_app PUBLIC halab_commands halab::classroom Qt6::Widgets $<TARGET_NAME_IF_EXISTS:Qt6::Charts>)
if(QRCODEGEN_FOUND) # only this source gets its flags, so that the precompiled headers fit with or without it
    set_source_files_properties(gui/kit/widgets/qr_code.cpp PROPERTIES COMPILE_DEFINITIONS HALAB_HAS_QRCODEGEN
        INCLUDE_DIRECTORIES "${QRCODEGEN_INCLUDE_DIRS}" SKIP_UNITY_BUILD_INCLUSION ON)
    target_link_libraries(halab_app INTERFACE $<LINK_ONLY:PkgConfig::QRCODEGEN>)
endif()
if(hot_app_sources)
    halab_add_hot_sources(halab_app ${hot_app_sources})
endif()
if(EMSCRIPTEN)
    return() # its program is in web/
endif()

# A build folder has the shape of a usual installation (programs in bin, labs in share/halab), so that a program knows
# nothing of the place where it was built.
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/share/halab)
foreach(folder labs conf)
    file(CREATE_LINK ${CMAKE_SOURCE_DIR}/${folder} ${CMAKE_BINARY_DIR}/share/halab/${folder} SYMBOLIC)
endforeach()
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/share/halab/manual)
foreach(entry README.md CHANGELOG.md ARCHITECTURE.md CONTRIBUTING.md LICENSE app docs engine labs tests)
    file(CREATE_LINK ${CMAKE_SOURCE_DIR}/${entry} ${CMAKE_BINARY_DIR}/share/halab/manual/${entry} SYMBOLIC)
endforeach()
file(CREATE_LINK ${CMAKE_SOURCE_DIR}/build/web/page ${CMAKE_BINARY_DIR}/share/halab/web SYMBOLIC) # web/build.sh makes it

# Two programs: a node that runs on its own must not carry the window's libraries.
add_executable(halab main.cpp)
target_link_libraries(halab PRIVATE halab_commands)
halab_use_shared_pch(halab pch_labs)
halab_name_commit(halab)
add_executable(halab-window window_main.cpp)
target_link_libraries(halab-window PRIVATE halab_app)
qt_add_resources(halab-window icons BASE ${CMAKE_SOURCE_DIR}/resources/desktop PREFIX /
    FILES ${CMAKE_SOURCE_DIR}/resources/desktop/icons/16.png ${CMAKE_SOURCE_DIR}/resources/desktop/icons/32.png
        ${CMAKE_SOURCE_DIR}/resources/desktop/icons/48.png ${CMAKE_SOURCE_DIR}/resources/desktop/icons/128.png
        ${CMAKE_SOURCE_DIR}/resources/desktop/icons/256.png)
