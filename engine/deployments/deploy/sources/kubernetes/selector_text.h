#pragma once

// Parses label selectors in the notation of `kubectl --selector`, which kustomize uses for the targets of patches.

#include "kubernetes/selector.h"

#include <optional>
#include <string_view>

namespace halab::deploy::kubernetes {

/// Parses a selector such as "tier!=db,zone in (a,b),!canary". Returns std::nullopt if it is not understood.
std::optional<k8s::KubernetesSelector> parseSelectorText(std::string_view text);

} // namespace halab::deploy::kubernetes
