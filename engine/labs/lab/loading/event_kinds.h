#pragma once

#include <span>
#include <string_view>

namespace halab::lab {

/// Returns all event kinds that a run can record. `halab lint` rejects other names in lab.yaml.
std::span<const std::string_view> knownEventKinds();

} // namespace halab::lab
