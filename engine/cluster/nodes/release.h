#pragma once

// Which release of its program a node of a lab answers as: the one that `like` names, at the node or for the whole lab,
// else the program's usual one. Whoever judges, describes or exports a node asks here.

#include "alertmanager/traits.h"
#include "exercise/exercise.h"
#include "prometheus/traits.h"

#include <string>

namespace halab::lab {

const prometheus::Traits& prometheusReleaseOf(const NodeSpec& node);
const alertmanager::Traits& alertmanagerReleaseOf(const NodeSpec& node);

/// "--like=3.5", of a Prometheus or an Alertmanager: clusters of one's own run the newest that was compared.
std::string workshopLike(NodeKind kind);

} // namespace halab::lab
