#pragma once

// Expands environment variables in the values of external labels (--enable-feature=expand-external-labels), so that
// both servers of an HA pair can use one file.

#include "host/trace.h"
#include "model/labels.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace halab::prometheus {

/// Replaces $NAME and ${NAME} with valueOf(NAME), like Go's os.Expand.
std::string expandVariables(std::string_view text, const std::function<std::string(const std::string&)>& valueOf);

/// Expands the variables in the label values. $$ becomes $. An empty or unset variable expands to an empty string and
/// logs a warning.
model::Labels expandExternalLabels(
    const model::Labels& labels, const std::map<std::string, std::string>& environment, Tracer& trace);

/// Logs a warning for each label that contains a variable. Called when expansion is off. Without expansion, both
/// servers of a pair get the same label value. Prometheus itself does not warn about this.
void warnAboutUnexpandedVariables(const model::Labels& labels, Tracer& trace);

} // namespace halab::prometheus
