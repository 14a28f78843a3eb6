#include "deploy/sources/folders.h"

#include "base/regex.h"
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

std::string commonFolder(std::string_view a, std::string_view b)
{
    std::size_t common = 0;
    for (std::size_t i = 0; i < std::min(a.size(), b.size()) && a[i] == b[i]; ++i)
        if (a[i] == '/')
            common = i + 1;
    return std::string(a.substr(0, common));
}

std::string rootFolderOf(const std::map<std::string, std::string>& files)
{
    return files.empty() ? std::string() : commonFolder(files.begin()->first, files.rbegin()->first);
}

bool isSamplePath(const std::map<std::string, std::string>& files, std::string_view path)
{
    static const Regex sampleWord = *Regex::compile("(?i)(^|[-_./"
                                                    "])(examples?|samples?|tests?|testdata|fixtures?|e2e|docs?|old|bak|"
                                                    "archived?|deprecated|legacy|vendor)([-_./]|$)");
    return sampleWord.matches(path.substr(commonFolder(rootFolderOf(files), path).size()));
}

} // namespace halab::deploy
