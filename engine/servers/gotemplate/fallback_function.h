#pragma once

namespace halab::gotemplate {

/// The entry of a FunctionMap with this name stands in for every function that a template names and the map lacks.
/// Go has no such thing. A node uses it for the functions of releases that are newer than HA Lab.
inline constexpr char fallbackFunctionName[] = "*";

} // namespace halab::gotemplate
