#pragma once

// HALAB_REAL_TIME_TEST registers a test that depends on wall-clock deadlines, such as a gossip probe, a scrape or a
// group_wait. Use it at the end of the file instead of HALAB_TEST. test.sh runs these tests last, without CPU-heavy
// tests alongside, so they should mostly wait rather than compute.

#include "support/registry.h"

#define HALAB_REAL_TIME_TEST(Class, name) HALAB_TEST(Class, name)
