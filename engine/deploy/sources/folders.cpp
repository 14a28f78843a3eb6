#include "deploy/sources/folders.h"

#include "deploy/paths.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::deploy {

std::string stripGenericFolders(std::string folder)
{
    constexpr std::array<std::string_view, 25> genericNames{"..", "alertmanager", "conf", "config", "configs",
        "containers", "data", "deploy", "docker", "etc", "files", "lib", "local", "monitoring", "opt", "prometheus",
        "service", "services", "src", "srv", "system", "systemd", "units", "usr", "var"};
    while (!folder.empty() && folder != "/" && std::ranges::binary_search(genericNames, fileNameOf(folder)))
        folder = folderOf(folder);
    return folder == "/" ? std::string() : folder;
}

} // namespace halab::deploy
