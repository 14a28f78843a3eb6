#pragma once

// The image and chart versions that an export uses if its input names none. With "latest", two replicas could end up on
// different versions after one replica pulls again.

#include <string_view>

namespace halab::exports::versions {

inline constexpr std::string_view prometheus = "v3.13.5";
inline constexpr std::string_view alertmanager = "v0.34.2";
inline constexpr std::string_view busybox = "1.37";
inline constexpr std::string_view kubePrometheusStack = "88.5.3";

} // namespace halab::exports::versions
