# Registers test classes with ctest. The labels of a test are its folder, its tier (tests/tiers.cmake), and `real-time`
# if its file ends with HALAB_REAL_TIME_TEST (tests/support/real_time.h).

# halab_test_class(FOLDER FILE [LIKE release] [FUNCTIONS function...]): adds the class in FILE as the test FOLDER.NAME,
# which runs in its own network namespace. With LIKE it is FOLDER.NAME_RELEASE, and compares with that upstream
# release. With FUNCTIONS it is FOLDER.NAME.quick, and runs only these test functions.
function(halab_test_class folder file)
    cmake_parse_arguments(ARG "" "LIKE" "FUNCTIONS" ${ARGN})
    string(REGEX REPLACE ".*/([^/]+)_test\\.cpp$" "\\1" class ${file})
    set(name ${folder}.${class})
    set(environment QT_QPA_PLATFORM=offscreen HALAB_SOURCE_DIR=${CMAKE_SOURCE_DIR} HALAB_BIN_DIR=${CMAKE_BINARY_DIR}/bin
        HALAB_SCREENSHOTS=${CMAKE_BINARY_DIR}/screenshots UBSAN_OPTIONS=print_stacktrace=1)
    if(ARG_LIKE)
        string(APPEND name _${ARG_LIKE})
        list(APPEND environment HALAB_LIKE=${ARG_LIKE})
    endif()
    if(ARG_FUNCTIONS)
        string(APPEND name .quick)
    endif()
    file(STRINGS ${file} is_on_real_time REGEX "^HALAB_REAL_TIME_TEST\\(")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
    set(labels ${folder} quick)
    if(is_on_real_time)
        list(APPEND labels real-time)
    endif()
    add_test(NAME ${name}
        COMMAND ${CMAKE_SOURCE_DIR}/tests/support/with_originals.sh
        ${CMAKE_SOURCE_DIR}/tests/support/own_network.sh $<TARGET_FILE:test_${folder}> ${class} ${ARG_FUNCTIONS})
    # The timeout is only meant to stop a test that hangs.
    set_tests_properties(${name} PROPERTIES
        TIMEOUT 900 LABELS "${labels}" SKIP_RETURN_CODE 77 ENVIRONMENT "${environment};QTEST_FUNCTION_TIMEOUT=900000")
endfunction()

# halab_tests(NAME [DEPENDS target...] [PRECOMPILE header...]): builds tests/NAME as the executable test_NAME. Each
# *_test.cpp in it holds one class. PRECOMPILE replaces the shared precompiled header, which makes small unity batches cheap.
function(halab_tests name)
    cmake_parse_arguments(ARG "" "" "DEPENDS;PRECOMPILE" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS
        ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.h)
    set(moc_folder ${CMAKE_CURRENT_BINARY_DIR}/moc/${name})
    halab_moc(sources ${moc_folder})
    add_executable(test_${name} ${sources} ${CMAKE_CURRENT_SOURCE_DIR}/support/main.cpp)
    target_include_directories(test_${name} PRIVATE ${CMAKE_SOURCE_DIR}/engine ${CMAKE_SOURCE_DIR}/tests ${moc_folder})
    target_link_libraries(test_${name} PRIVATE halab_options Qt6::Test ${ARG_DEPENDS})
    if(ARG_PRECOMPILE)
        halab_precompile(test_${name} ${ARG_PRECOMPILE})
        set_target_properties(test_${name} PROPERTIES UNITY_BUILD_BATCH_SIZE 16)
    else()
        halab_use_shared_pch(test_${name} pch_tests)
    endif()
    list(FILTER sources INCLUDE REGEX "_test\\.cpp$")
    foreach(source ${sources})
        halab_test_class(${name} ${source})
    endforeach()
endfunction()

# halab_find_test_source(VARIABLE FOLDER CLASS): sets VARIABLE to the source file of a test class.
function(halab_find_test_source variable folder class)
    file(GLOB_RECURSE source ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/${class}_test.cpp)
    if(NOT source)
        message(FATAL_ERROR "tests/${folder} has no ${class}_test.cpp")
    endif()
    set(${variable} ${source} PARENT_SCOPE)
endfunction()

# halab_test_like(FOLDER RELEASES release... CLASSES class...): adds a test for each combination of class and release.
function(halab_test_like folder)
    cmake_parse_arguments(ARG "" "" "RELEASES;CLASSES" ${ARGN})
    foreach(class ${ARG_CLASSES})
        halab_find_test_source(source ${folder} ${class})
        foreach(release ${ARG_RELEASES})
            halab_test_class(${folder} ${source} LIKE ${release})
        endforeach()
    endforeach()
endfunction()

# halab_exclude_from_quick_tier(LABEL REGEX...): replaces the label `quick` of the matching tests with LABEL.
function(halab_exclude_from_quick_tier label)
    foreach(regex ${ARGN})
        get_directory_property(tests TESTS)
        list(FILTER tests INCLUDE REGEX "^${regex}$")
        if(NOT tests)
            message(FATAL_ERROR "No test is named ${regex}")
        endif()
        foreach(test ${tests})
            get_test_property(${test} LABELS labels)
            list(TRANSFORM labels REPLACE "^quick$" ${label})
            set_property(TEST ${test} PROPERTY LABELS ${labels})
        endforeach()
    endforeach()
endfunction()

# halab_quick_subset(FOLDER CLASS FUNCTION[:ROW]...): adds these functions of an excluded class to the quick tier.
function(halab_quick_subset folder class)
    halab_find_test_source(source ${folder} ${class})
    halab_test_class(${folder} ${source} FUNCTIONS ${ARGN})
endfunction()
