#pragma once

// Rules that files cannot break: modules above know how to look for them. Here they have their place in the list, so
// that they are explained, accepted and printed as all others.

#include "check/rule.h"

#include <span>

namespace halab::deploy::lint {

/// Once, before somebody asks for rules(). They have no `look`. One that is there already is not added again.
void addRules(std::span<const Rule> more);

} // namespace halab::deploy::lint
