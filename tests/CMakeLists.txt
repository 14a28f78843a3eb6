find_package(Qt6 REQUIRED COMPONENTS Test)
include(HalabTests)
include(tiers.cmake)
halab_add_shared_pch(pch_tests HEADERS cmake/pch/tests.h DEPENDS Qt6::Test)
halab_add_shared_pch(pch_lab_tests HEADERS cmake/pch/labs.h cmake/pch/tests.h DEPENDS Qt6::Test)
halab_add_shared_pch(pch_window_tests HEADERS cmake/pch/window.h cmake/pch/tests.h tests/support/registry.h
    tests/app/lab_window.h DEPENDS Qt6::Test halab_app)

foreach(target test_main test_gui_main)
    add_library(${target} OBJECT support/main.cpp)
    target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(${target} PRIVATE halab_options Qt6::Test)
    halab_use_shared_pch(${target} pch_tests)
endforeach()
target_compile_definitions(test_gui_main PRIVATE HALAB_GUI_TESTS)
target_link_libraries(test_gui_main PRIVATE Qt6::Widgets)

# One folder, one executable, named after the module that it tests.
halab_tests(architecture DEPENDS halab::base)
halab_tests(core/base DEPENDS halab::base)
halab_tests(core/host SPLIT DEPENDS halab::host)
halab_tests(servers/model DEPENDS halab::model)
halab_tests(servers/exposition DEPENDS halab::exposition)
halab_tests(servers/gotemplate DEPENDS halab::gotemplate)
halab_tests(servers/tsdb DEPENDS halab::tsdb)
halab_tests(servers/promql DEPENDS halab_promql_script)
halab_tests(core/redact DEPENDS halab::redact)
halab_tests(core/kubernetes DEPENDS halab::kubernetes)
halab_tests(servers/memberlist DEPENDS halab::memberlist)
halab_tests(labs/classroom DEPENDS halab::classroom)
halab_tests(servers/receiver DEPENDS halab::receiver)
halab_tests(servers/prometheus SPLIT PCH pch_lab_tests DEPENDS halab::prometheus)
halab_tests(servers/alertmanager SPLIT PCH pch_lab_tests DEPENDS halab::alertmanager)
halab_tests(files DEPENDS halab::prometheus halab::alertmanager) # counts what is allocated, hence on its own
halab_tests(labs/tracking PCH pch_lab_tests DEPENDS test_engine)
halab_tests(labs/explain PCH pch_lab_tests DEPENDS test_engine)
halab_tests(labs/lab SPLIT PCH pch_lab_tests DEPENDS test_engine)
foreach(module export verdict)
    halab_tests(deployments/${module} SPLIT PCH pch_lab_tests DEPENDS test_engine)
endforeach()
foreach(module labs/drill labs/share)
    halab_tests(${module} PCH pch_lab_tests DEPENDS test_engine)
endforeach()
foreach(module routetest deploy lint convert observe)
    halab_tests(deployments/${module} PCH pch_lab_tests DEPENDS test_engine)
endforeach()
halab_tests(app SPLIT GUI PCH pch_window_tests BATCH_SIZE 32 DEPENDS halab_app test_engine)
add_executable(class_student class_student/main.cpp) # who sits in the classes of app.class and web.class
target_include_directories(class_student PRIVATE ${halab_test_roots})
target_link_libraries(class_student PRIVATE halab_options halab::classroom)
halab_use_shared_pch(class_student pch_core)
add_dependencies(test_app class_student)
halab_tests(deployments/pairing PCH pch_lab_tests DEPENDS halab_commands test_engine)
halab_tests(deployments/export_update PCH pch_lab_tests DEPENDS halab_commands test_engine)
halab_tests(terminal PCH pch_lab_tests DEPENDS halab_commands test_engine)
foreach(target test_lab_objects test_terminal)
    target_sources(${target} PRIVATE support/shared_drill_runs.cpp)
endforeach()
halab_tests(oracle PCH pch_lab_tests DEPENDS test_engine)
# The same comparisons with the Alertmanagers of Debian 13 and of Debian's next release.
halab_test_like(oracle RELEASES 0.28 0.33
    CLASSES alertmanager_api alertmanager_cluster alertmanager_releases alertmanager_web amtool config_errors config_keys
        config_print config_random damaged_deployment email explain json_bodies mixed_cluster production release_flags running_pair snapshots
        templates two_notifications)
# The same with later Prometheus; one seed, since of 10,000 random expressions a few differ.
set(classes damaged_deployment exposition_differential own_series promql_parse promql_edges promql_differential prometheus_differential
    release_flags rule_tests situations)
halab_test_like(oracle RELEASES 2.53 3.5 CLASSES ${classes})
foreach(class ${classes})
    set_property(TEST oracle.${class}_2.53 oracle.${class}_3.5 APPEND PROPERTY ENVIRONMENT HALAB_SEED=1)
endforeach()
# Of the six places that a core has for tests on real time. Each of these runs many real programs.
set_tests_properties(oracle.two_notifications oracle.two_notifications_0.28 oracle.two_notifications_0.33
    PROPERTIES PROCESSORS 2)
# Three labs at once, and a lab cannot tell when a real program is late.
set_tests_properties(oracle.real_programs PROPERTIES PROCESSORS 6)
set_tests_properties(oracle.machine_faults PROPERTIES PROCESSORS 3) # eight small labs at once
set_tests_properties(oracle.try_commands PROPERTIES PROCESSORS 4) # four labs at once
halab_tests(installed DEPENDS Qt6::Network)
add_executable(halab_nonsense halab_nonsense/language.cpp ${CMAKE_SOURCE_DIR}/app/main.cpp)
target_include_directories(halab_nonsense PRIVATE ${halab_test_roots} ${CMAKE_BINARY_DIR}/commit)
target_link_libraries(halab_nonsense PRIVATE halab_commands)
halab_use_shared_pch(halab_nonsense pch_labs)
add_dependencies(halab_nonsense commit)
add_dependencies(test_installed product halab_nonsense)
halab_tests(scripts DEPENDS Qt6::Network)
add_dependencies(test_scripts test_model) # it has classes that can skip
add_test(NAME scripts.manual COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/support/own_network.sh
    ${CMAKE_CURRENT_SOURCE_DIR}/manual/check.sh ${CMAKE_BINARY_DIR}/bin)
set_tests_properties(scripts.manual PROPERTIES TIMEOUT 900 LABELS "scripts;slow")
halab_tests(web PCH pch_lab_tests DEPENDS halab::classroom test_engine Qt6::Gui) # skipped where web/build.sh has made no page
add_dependencies(test_web class_student)
halab_verify_tiers()
# The longest begin first, also in a new build folder, where ctest has no times of an earlier run.
set_tests_properties(app.window_memory lab.main_path verdict.design_sweep verdict.drill_shortcuts pairing.rollout_run
    web.labs web.page app.exercises app.loopback oracle.config_keys_0.33 oracle.remote_write oracle.mixed_four
    oracle.running_pair oracle.running_pair_0.28 oracle.running_pair_0.33 oracle.try_commands app.drafts app.class_labs
    terminal.real_terminal web.links web.reload
    PROPERTIES COST 100)
set_tests_properties(app.class app.course_day app.drawing app.lesson_layout app.main_path app.reload app.time
    export.debian_runs lab.any_way_loopback lab.incident_verdict lab.on_call oracle.config_keys oracle.config_keys_0.28
    oracle.discovery oracle.discovery_files oracle.explain oracle.explain_0.28 oracle.explain_0.33 oracle.prometheus_pair
    oracle.real_programs app.exercises.quick app.exercises.quick2 app.lesson.quick lab.every_lab pairing.secret_audience
    scripts.manual verdict.export_trial
    PROPERTIES COST 50)

# Runs PromQL test scripts: anybody's, and as the tests promql.scripts and promql.scripts_3 our own.
add_subdirectory(promql_script)
file(GLOB promql_scripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/servers/promql/scripts/*.test)
add_test(NAME promql.scripts COMMAND promql_script ${promql_scripts})
file(GLOB promql_scripts_3 CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/servers/promql/scripts/3/*.test)
add_test(NAME promql.scripts_3 COMMAND promql_script --semantics=3 ${promql_scripts_3})
set_tests_properties(promql.scripts promql.scripts_3 PROPERTIES TIMEOUT 900 LABELS "promql;quick")
add_dependencies(test_promql promql_script)

add_executable(replay_drill real_programs/replay_drill.cpp) # findings of a drill, with the real programs
target_link_libraries(replay_drill PRIVATE halab_options test_engine)

add_subdirectory(fuzz)
add_subdirectory(benchmarks)
