#pragma once

// Text that html/template trusts.

#include "gotemplate/value.h"

namespace halab::gotemplate {

namespace types {
extern const Type html; ///< template.HTML: inserted as it is
extern const Type url; ///< template.URL: taken as an address of whatever scheme
} // namespace types

} // namespace halab::gotemplate
