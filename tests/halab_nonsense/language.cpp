// Linked with app/main.cpp, this makes a `halab` whose translated texts are nonsense. See installed.nonsense.

#include "support/nonsense_language.h"

namespace {

[[gnu::constructor]] void selectNonsenseLanguage() { halab::test::useNonsenseLanguage(true); }

} // namespace
