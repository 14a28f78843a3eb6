#include "deploy/paths.h"

#include "base/file_path.h"

namespace halab::deploy {

std::string normalizePath(std::string_view path)
{
    auto out = cleanFilePath(path);
    return out == "." ? std::string() : out;
}

std::string resolvePath(std::string_view folder, std::string_view path)
{
    if (path.starts_with('/') || folder.empty())
        return normalizePath(path);
    return normalizePath(std::string(folder) + "/" + std::string(path));
}

std::string_view relativeToFolder(std::string_view folder, std::string_view path)
{
    if (folder.empty())
        return path.starts_with('/') || path.starts_with("../") ? std::string_view{} : path;
    if (!path.starts_with(folder))
        return {};
    path.remove_prefix(folder.size());
    if (folder.ends_with('/'))
        return path;
    return path.starts_with('/') ? path.substr(1) : std::string_view{};
}

} // namespace halab::deploy
