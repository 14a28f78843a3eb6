# How a test class becomes a test of ctest. Its labels are its folder, and `real-time` if its file ends with
# HALAB_REAL_TIME_TEST (tests/support/real_time.h).

# halab_test_class(FOLDER FILE [LIKE release]): the class in FILE, as the test FOLDER.NAME. With LIKE it
# is FOLDER.NAME_RELEASE, and compares with that release of the originals. It runs in a network of its own.
function(halab_test_class folder file)
    cmake_parse_arguments(ARG "" "LIKE" "" ${ARGN})
    string(REGEX REPLACE ".*/([^/]+)_test\\.cpp$" "\\1" class ${file})
    set(name ${folder}.${class})
    set(environment QT_QPA_PLATFORM=offscreen HALAB_SOURCE_DIR=${CMAKE_SOURCE_DIR} HALAB_BIN_DIR=${CMAKE_BINARY_DIR}/bin
        HALAB_SCREENSHOTS=${CMAKE_BINARY_DIR}/screenshots)
    if(ARG_LIKE)
        string(APPEND name _${ARG_LIKE})
        list(APPEND environment HALAB_LIKE=${ARG_LIKE})
    endif()
    file(STRINGS ${file} is_on_real_time REGEX "^HALAB_REAL_TIME_TEST\\(")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
    set(labels ${folder})
    if(is_on_real_time)
        list(APPEND labels real-time)
    endif()
    add_test(NAME ${name} COMMAND ${CMAKE_SOURCE_DIR}/tests/support/own_network.sh $<TARGET_FILE:test_${folder}> ${class})
    # The limit only ends a test that hangs.
    set_tests_properties(${name} PROPERTIES
        TIMEOUT 900 LABELS "${labels}" SKIP_RETURN_CODE 77 ENVIRONMENT "${environment};QTEST_FUNCTION_TIMEOUT=900000")
endfunction()

# halab_tests(NAME [DEPENDS target...]): tests/NAME as one executable test_NAME. Each *_test.cpp in it holds one class.
function(halab_tests name)
    cmake_parse_arguments(ARG "" "" "DEPENDS" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS
        ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.h)
    set(classes ${CMAKE_CURRENT_BINARY_DIR}/moc/${name})
    halab_moc(sources ${classes})
    add_executable(test_${name} ${sources} ${CMAKE_CURRENT_SOURCE_DIR}/support/main.cpp)
    target_include_directories(test_${name} PRIVATE ${CMAKE_SOURCE_DIR}/engine ${CMAKE_SOURCE_DIR}/tests ${classes})
    target_link_libraries(test_${name} PRIVATE halab_options Qt6::Test ${ARG_DEPENDS})
    list(FILTER sources INCLUDE REGEX "_test\\.cpp$")
    foreach(source ${sources})
        halab_test_class(${name} ${source})
    endforeach()
endfunction()

# halab_test_like(FOLDER RELEASES release... CLASSES class...): these classes once more for each of these releases.
function(halab_test_like folder)
    cmake_parse_arguments(ARG "" "" "RELEASES;CLASSES" ${ARGN})
    foreach(class ${ARG_CLASSES})
        file(GLOB_RECURSE source ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/${class}_test.cpp)
        if(NOT source)
            message(FATAL_ERROR "tests/${folder} has no ${class}_test.cpp")
        endif()
        foreach(release ${ARG_RELEASES})
            halab_test_class(${folder} ${source} LIKE ${release})
        endforeach()
    endforeach()
endfunction()
