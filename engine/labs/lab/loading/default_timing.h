#pragma once

#include <string_view>

namespace halab::lab {

/// The ID of the only timing of a cluster that declares none. It changes no interval. Recordings and links store it.
inline constexpr std::string_view timingOfFiles = "as written";

} // namespace halab::lab
