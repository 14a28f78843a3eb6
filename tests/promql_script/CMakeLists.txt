# Builds the PromQL test script runner as an executable, and as a library for the runner's own tests.
add_library(halab_promql_script STATIC at_rewrite.cpp compare.cpp grammar.cpp runner.cpp)
target_include_directories(halab_promql_script PUBLIC ${halab_test_roots})
target_link_libraries(halab_promql_script PUBLIC halab_options halab::promql)
halab_use_shared_pch(halab_promql_script pch_labs)
add_executable(promql_script main.cpp)
halab_use_shared_pch(promql_script pch_labs)
target_link_libraries(promql_script PRIVATE halab_promql_script)
