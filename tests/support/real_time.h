#pragma once

// A test on real time: it needs something to happen within a time of the machine's own clock, such as a gossip probe,
// a scrape or a group's wait. Its file ends with HALAB_REAL_TIME_TEST. test.sh runs these after all others, with
// nothing computing beside them. So such a class should wait, and not compute.

#include "support/registry.h"

#define HALAB_REAL_TIME_TEST(Class, name) HALAB_TEST(Class, name)
