#pragma once

#include "exposition/parser.h"
#include "model/labels.h"

#include <string>
#include <utility>
#include <vector>

namespace halab::prometheus {

/// A series' labels joined with its target's.
struct JoinedLabels {
    model::Labels labels;
    /// What the series gives beside the first label of a name, where nothing replaced it; such a series is refused when
    /// it is appended. By name.
    std::vector<std::pair<std::string, std::string>> repeated;
};

/// On a conflict the target wins and the other becomes exported_NAME, unless labels are honoured. `exposed`: sorted by
/// name, perhaps with empty values, which are no labels but (honoured) keep the target's away, and with names given
/// twice. Source: Prometheus 2.42, mutateSampleLabels over labels.Builder.
/// `replacesOne`: of a name given twice the target replaces the first alone, as 3.x does.
JoinedLabels joinLabels(const exposition::LabelViews& exposed, const model::Labels& target, bool honorLabels,
    bool replacesOne = false);

/// XXH64 of the labels as they are exposed, empty and repeated ones included.
std::uint64_t exposedHash(const exposition::LabelViews& exposed);

} // namespace halab::prometheus
