find_package(Qt6 REQUIRED COMPONENTS Test)

# One folder, one executable, named as the part of the house that it tests.
halab_tests(architecture DEPENDS halab::base)
halab_tests(base DEPENDS halab::base)
halab_tests(host DEPENDS halab::host)
halab_tests(model DEPENDS halab::model)
halab_tests(exposition DEPENDS halab::exposition)
halab_tests(gotemplate DEPENDS halab::gotemplate)
halab_tests(tsdb DEPENDS halab::tsdb)
halab_tests(promql DEPENDS halab_promql_script)
halab_tests(memberlist DEPENDS halab::memberlist)
halab_tests(classroom DEPENDS halab::classroom)
halab_tests(receiver DEPENDS halab::receiver)
halab_tests(prometheus DEPENDS halab::prometheus TIMEOUT 300)
halab_tests(alertmanager DEPENDS halab::alertmanager)
halab_tests(files DEPENDS halab::prometheus halab::alertmanager) # counts what is allocated, hence on its own
halab_tests(explain DEPENDS halab::lab)
halab_tests(lab DEPENDS halab::deploy TIMEOUT 600) # labs ask the linter, which stands above them
halab_tests(deploy DEPENDS halab::deploy TIMEOUT 300)
halab_tests(running DEPENDS halab::running)
halab_tests(app DEPENDS halab_app TIMEOUT 600)
add_executable(class_student class_student/main.cpp) # who sits in the classes of app.class and web.class
target_include_directories(class_student PRIVATE ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(class_student PRIVATE halab_options halab::classroom)
if(TARGET test_app)
    target_compile_definitions(test_app PRIVATE HALAB_GUI_TESTS)
    add_dependencies(test_app class_student)
endif()
halab_tests(oracle WAIT DEPENDS halab::deploy TIMEOUT 300)
# The same comparisons with the Alertmanagers of Debian 13 and of Debian's next release.
foreach(release 0.28 0.33)
    foreach(case alertmanager_api alertmanager_cluster alertmanager_releases alertmanager_web amtool config_errors
            config_keys config_print config_random email explain json_bodies mixed_cluster production release_flags running_pair snapshots
            templates two_notifications)
        add_test(NAME oracle.${case}_${release} COMMAND test_oracle ${case})
        set_tests_properties(oracle.${case}_${release} PROPERTIES TIMEOUT 300 LABELS oracle SKIP_RETURN_CODE 77
            ENVIRONMENT "QT_QPA_PLATFORM=offscreen;HALAB_SOURCE_DIR=${CMAKE_SOURCE_DIR};HALAB_BIN_DIR=${CMAKE_BINARY_DIR}/bin;HALAB_LIKE=${release}")
    endforeach()
endforeach()
# The same with later Prometheus; one seed, since of 10,000 random expressions a few differ.
foreach(release 2.53 3.5)
    foreach(case exposition_differential own_series promql_parse promql_edges promql_differential prometheus_differential
            release_flags rule_tests situations)
        add_test(NAME oracle.${case}_${release} COMMAND test_oracle ${case})
        set_tests_properties(oracle.${case}_${release} PROPERTIES TIMEOUT 300 LABELS oracle SKIP_RETURN_CODE 77
            ENVIRONMENT "QT_QPA_PLATFORM=offscreen;HALAB_SOURCE_DIR=${CMAKE_SOURCE_DIR};HALAB_BIN_DIR=${CMAKE_BINARY_DIR}/bin;HALAB_LIKE=${release};HALAB_SEED=1")
    endforeach()
endforeach()
# Real programs live by the machine's own clock: nothing else may hold them up.
set_tests_properties(oracle.real_programs PROPERTIES RUN_SERIAL TRUE TIMEOUT 600)
set_tests_properties(oracle.two_notifications oracle.two_notifications_0.28 oracle.two_notifications_0.33 PROPERTIES
    PROCESSORS 4) # a dozen real Alertmanagers each, which would miss their times among many others
# A real Alertmanager calls a node that is gone for some time, and the next test's node may have that address.
set_tests_properties(oracle.mixed_cluster oracle.mixed_cluster_0.28 oracle.mixed_cluster_0.33 PROPERTIES
    RESOURCE_LOCK mixed_cluster)
halab_tests(installed DEPENDS Qt6::Network)
halab_tests(web DEPENDS halab::classroom Qt6::Gui TIMEOUT 600) # skipped where web/build.sh has made no page
add_dependencies(test_web class_student)

# Runs PromQL test scripts: anybody's, and as the tests promql.scripts and promql.scripts_3 our own.
add_subdirectory(promql_script)
file(GLOB promql_scripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/promql/scripts/*.test)
add_test(NAME promql.scripts COMMAND promql_script ${promql_scripts})
file(GLOB promql_scripts_3 CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/promql/scripts/3/*.test)
add_test(NAME promql.scripts_3 COMMAND promql_script --semantics=3 ${promql_scripts_3})
set_tests_properties(promql.scripts promql.scripts_3 PROPERTIES TIMEOUT 60)

add_subdirectory(fuzz)
add_subdirectory(benchmarks)
