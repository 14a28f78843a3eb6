#pragma once

// Normalizes paths the way Prometheus and Alertmanager do when they load a configuration.

#include <string>
#include <string_view>

namespace halab {

/// Returns the shortest equivalent path, like Go's filepath.Clean.
std::string cleanFilePath(std::string_view path);

/// Resolves `path` against `folder`, like Go's filepath.Join. An empty or absolute `path` is returned unchanged.
std::string joinPath(const std::string& folder, const std::string& path);

/// Returns the path of a URL without empty, "." and ".." elements. A final slash stays, as in Go's ServeMux.
std::string cleanUrlPath(std::string_view path);

} // namespace halab
