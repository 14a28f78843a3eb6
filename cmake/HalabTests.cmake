# Registers test classes with ctest. The labels of a test are its folder, its tier (tests/tiers.cmake), and `real-time`
# if its file ends with HALAB_REAL_TIME_TEST (tests/support/real_time.h).

add_custom_target(quick_tests) # builds what the quick tier runs

# halab_exclude_from_quick_tier(LABEL REGEX...): gives the matching tests LABEL instead of `quick`, unless an earlier
# call has matched them. Call it before the tests are added.
function(halab_exclude_from_quick_tier label)
    list(JOIN ARGN "|" regex)
    set_property(DIRECTORY APPEND PROPERTY HALAB_TIER_LABELS ${label})
    set_property(DIRECTORY APPEND PROPERTY HALAB_TIER_REGEXES "^(${regex})$")
    set_property(DIRECTORY APPEND PROPERTY HALAB_EXPECTED_TESTS ${ARGN})
endfunction()

# halab_quick_subset(FOLDER CLASS FUNCTION[:ROW]...): adds these functions of an excluded class to the quick tier, as the
# test FOLDER.CLASS.quick. Further calls for the class add .quick2 and so on, which can run in parallel. If the
# class is external, the suffix is .native, because the test repeats nothing in .ci/run.
function(halab_quick_subset folder class)
    list(JOIN ARGN " " functions)
    set_property(DIRECTORY APPEND PROPERTY HALAB_SUBSETS_${folder}.${class} "${functions}")
    set_property(DIRECTORY APPEND PROPERTY HALAB_EXPECTED_TESTS ${folder}.${class})
endfunction()

# halab_verify_tiers(): fails if the calls above name a test that does not exist.
function(halab_verify_tiers)
    get_directory_property(regexes HALAB_EXPECTED_TESTS)
    foreach(regex ${regexes})
        get_directory_property(tests TESTS)
        list(FILTER tests INCLUDE REGEX "^${regex}$")
        if(NOT tests)
            message(FATAL_ERROR "No test is named ${regex}")
        endif()
    endforeach()
endfunction()

# halab_find_tier(VARIABLE TEST): sets VARIABLE to the tier label of a test.
function(halab_find_tier variable test)
    get_directory_property(labels HALAB_TIER_LABELS)
    get_directory_property(regexes HALAB_TIER_REGEXES)
    foreach(label regex IN ZIP_LISTS labels regexes)
        if(test MATCHES "${regex}")
            set(${variable} ${label} PARENT_SCOPE)
            return()
        endif()
    endforeach()
    set(${variable} quick PARENT_SCOPE)
endfunction()

# halab_test_class(FOLDER FILE [SUFFIX text] [LIKE release] [FUNCTIONS function...]): adds the class in FILE as the test
# FOLDER.NAME, followed by SUFFIX. It runs in its own network namespace. With LIKE it compares with that upstream
# release. With FUNCTIONS it runs only these test functions.
function(halab_test_class folder file)
    cmake_parse_arguments(ARG "" "SUFFIX;LIKE" "FUNCTIONS" ${ARGN})
    string(REGEX REPLACE ".*/([^/]+)_test\\.cpp$" "\\1" class ${file})
    set(name ${folder}.${class}${ARG_SUFFIX})
    set(environment QT_QPA_PLATFORM=offscreen HALAB_SOURCE_DIR=${CMAKE_SOURCE_DIR} HALAB_BIN_DIR=${CMAKE_BINARY_DIR}/bin
        HALAB_SCREENSHOTS=${CMAKE_BINARY_DIR}/screenshots UBSAN_OPTIONS=print_stacktrace=1)
    if(ARG_LIKE)
        list(APPEND environment HALAB_LIKE=${ARG_LIKE})
    endif()
    halab_find_tier(tier ${name})
    set(program test_${folder})
    if(tier STREQUAL quick)
        if(TARGET test_${folder}_quick)
            set(program test_${folder}_quick)
        endif()
        add_dependencies(quick_tests ${program})
    endif()
    file(STRINGS ${file} is_on_real_time REGEX "^HALAB_REAL_TIME_TEST\\(")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
    set(labels ${folder} ${tier})
    if(is_on_real_time)
        list(APPEND labels real-time)
    endif()
    add_test(NAME ${name} COMMAND ${CMAKE_SOURCE_DIR}/tests/support/with_originals.sh
        ${CMAKE_SOURCE_DIR}/tests/support/own_network.sh $<TARGET_FILE:${program}> ${class} ${ARG_FUNCTIONS})
    # The timeout is only meant to stop a test that hangs. A whole sweep with sanitizers takes much of it.
    set(timeout 3600)
    if(tier STREQUAL quick AND NOT HALAB_SANITIZE)
        set(timeout 900)
    endif()
    set_tests_properties(${name} PROPERTIES TIMEOUT ${timeout} LABELS "${labels}" SKIP_RETURN_CODE 77
        ENVIRONMENT "${environment};QTEST_FUNCTION_TIMEOUT=${timeout}000")
endfunction()

# halab_tests([PART/]NAME [SPLIT] [GUI] [PCH name] [BATCH_SIZE files] [DEPENDS target...]): builds this folder as the
# program test_NAME. Each *_test.cpp in it holds one class. PCH names the shared precompiled header, by default pch_tests.
#
# With SPLIT, the quick tier runs test_NAME_quick instead, so that it does not compile the classes of the other tiers.
# With GUI, the classes get a QApplication.
function(halab_tests path)
    cmake_path(GET path FILENAME name)
    cmake_parse_arguments(ARG "SPLIT;GUI" "PCH;BATCH_SIZE" "DEPENDS" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${path}/*.cpp)
    set(classes ${sources})
    list(FILTER classes INCLUDE REGEX "_test\\.cpp$")
    set(options DEPENDS ${ARG_DEPENDS} PCH ${ARG_PCH} BATCH_SIZE ${ARG_BATCH_SIZE})
    set(main $<IF:$<BOOL:${ARG_GUI}>,test_gui_main,test_main>)

    add_executable(test_${name})
    target_link_libraries(test_${name} PRIVATE ${main})
    if(ARG_SPLIT)
        foreach(source ${classes})
            string(REGEX REPLACE ".*/([^/]+)_test\\.cpp$" "${name}.\\1" test ${source})
            halab_find_tier(tier ${test})
            get_directory_property(subsets HALAB_SUBSETS_${test})
            if(NOT tier STREQUAL quick AND NOT subsets)
                list(APPEND other_sources ${source})
            endif()
        endforeach()
        list(REMOVE_ITEM sources ${other_sources})
        add_library(test_${name}_objects OBJECT)
        halab_compile_tests(test_${name}_objects ${name} ${options} SOURCES ${sources})
        add_executable(test_${name}_quick)
        target_link_libraries(test_${name}_quick PRIVATE test_${name}_objects ${main})
        target_link_libraries(test_${name} PRIVATE test_${name}_objects)
        add_dependencies(test_${name} test_${name}_quick)
        set(sources ${other_sources})
    endif()
    halab_compile_tests(test_${name} ${name} ${options} SOURCES ${sources})

    foreach(source ${classes})
        halab_test_class(${name} ${source})
        string(REGEX REPLACE ".*/([^/]+)_test\\.cpp$" "${name}.\\1" test ${source})
        get_directory_property(subsets HALAB_SUBSETS_${test})
        halab_find_tier(tier ${test})
        set(number 1)
        foreach(subset ${subsets})
            separate_arguments(subset)
            string(REGEX REPLACE "quick1$" quick suffix .quick${number})
            if(tier STREQUAL external)
                string(REPLACE quick native suffix ${suffix})
            endif()
            halab_test_class(${name} ${source} SUFFIX ${suffix} FUNCTIONS ${subset})
            math(EXPR number "${number} + 1")
        endforeach()
    endforeach()
endfunction()

# halab_compile_tests(TARGET FOLDER SOURCES file... [options of halab_tests]): compiles test sources into TARGET.
function(halab_compile_tests target folder)
    cmake_parse_arguments(ARG "" "PCH;BATCH_SIZE" "DEPENDS;SOURCES" ${ARGN})
    set(moc_folder ${CMAKE_CURRENT_BINARY_DIR}/moc/${folder})
    halab_moc(ARG_SOURCES ${moc_folder})
    target_sources(${target} PRIVATE ${ARG_SOURCES})
    target_include_directories(${target} PRIVATE ${halab_engine_roots} ${halab_test_roots} ${moc_folder})
    target_link_libraries(${target} PUBLIC halab_options Qt6::Test ${ARG_DEPENDS})
    if(NOT ARG_PCH)
        set(ARG_PCH pch_tests)
    endif()
    halab_use_shared_pch(${target} ${ARG_PCH})
    if(ARG_BATCH_SIZE)
        set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE ${ARG_BATCH_SIZE})
    endif()
endfunction()

# halab_test_like(FOLDER RELEASES release... CLASSES class...): adds the test FOLDER.CLASS_RELEASE for each combination.
function(halab_test_like folder)
    cmake_parse_arguments(ARG "" "" "RELEASES;CLASSES" ${ARGN})
    foreach(class ${ARG_CLASSES})
        file(GLOB_RECURSE source ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/${class}_test.cpp)
        if(NOT source)
            message(FATAL_ERROR "tests/${folder} has no ${class}_test.cpp")
        endif()
        foreach(release ${ARG_RELEASES})
            halab_test_class(${folder} ${source} SUFFIX _${release} LIKE ${release})
        endforeach()
    endforeach()
endfunction()
