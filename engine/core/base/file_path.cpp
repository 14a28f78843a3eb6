#include "base/file_path.h"

#include <algorithm>
#include <vector>

namespace halab {

std::string cleanFilePath(std::string_view path)
{
    const bool isAbsolute = path.starts_with('/');
    std::vector<std::string_view> parts;
    while (!path.empty()) {
        const auto end = std::min(path.find('/'), path.size());
        const auto part = path.substr(0, end);
        path.remove_prefix(std::min(end + 1, path.size()));
        const bool canGoUp = !parts.empty() && parts.back() != "..";
        if (part == ".." && canGoUp)
            parts.pop_back();
        else if (!part.empty() && part != "." && !(part == ".." && isAbsolute))
            parts.push_back(part);
    }
    std::string out = isAbsolute ? "/" : "";
    for (const auto part : parts)
        (out += out.empty() || out == "/" ? "" : "/") += part;
    return out.empty() ? "." : out;
}

std::string joinPath(const std::string& folder, const std::string& path)
{
    return path.empty() || path.starts_with('/') ? path : cleanFilePath(folder.empty() ? path : folder + "/" + path);
}

std::string cleanUrlPath(std::string_view path)
{
    const auto clean = cleanFilePath('/' + std::string(path));
    return clean != "/" && path.ends_with('/') ? clean + '/' : clean;
}

} // namespace halab
