#pragma once

// The functions that Alertmanager adds to Go's templates. Source: Alertmanager template/template.go.

#include "alertmanager/traits.h"
#include "base/time.h"
#include "gotemplate/value.h"

#include <functional>
#include <string>

namespace halab::alertmanager {

/// Those that the release knows. `now` is asked by `now` and `since`, when a template is executed.
gotemplate::FunctionMap notificationFunctions(const Traits& traits, std::function<Time()> now);

/// What is to be added to a template's error: where it misses a function of a later release, which one knows it.
std::string laterFunctionHint(const std::string& error, const Traits& traits);

} // namespace halab::alertmanager
