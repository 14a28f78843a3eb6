// Passes the linter to the labs when a test, a benchmark or a fuzz target starts, as main() does in the product.

#include "lint/lab_linter.h"

namespace {

const struct LinterSetup {
    LinterSetup() noexcept { halab::lint::passLinterToLabs(); }
} linterSetup;

} // namespace
