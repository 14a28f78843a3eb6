#include "common/labs/cluster_folder.h"

#include "base/hash.h"
#include "common/labs/lab_opening.h"
#include "common/labs/zipped_lab.h"
#include "common/open_cluster.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <set>
#include <utility>
#include <vector>

namespace halab::app {

namespace {

QString digestClusterFile(const std::string& path, const std::string& text)
{
    return QString::fromStdString(sha256Hex(path + text));
}

} // namespace

bool isOwnClusterFolder(const std::string& folder)
{
    return !isGeneratedCluster(folder) && !isUnpackedLab(folder) && !isBuiltInLab(folder);
}

QStringList digestClusterFolder(const std::string& folder)
{
    if (folder.empty())
        return {};
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    std::set<std::string> paths{"lab.yaml"};
    for (const lab::NodeSpec& node : lab::loadNodes(disk, folder).value_or(std::vector<lab::NodeSpec>()))
        for (const auto& source : node.sources)
            paths.insert(source.second);
    QStringList out;
    for (const std::string& path : paths)
        if (const auto text = disk.read(folder + '/' + path))
            out << digestClusterFile(path, *text);
    return out;
}

std::map<std::string, std::string> findForeignFiles(
    const std::string& folder, const std::map<std::string, std::string>& files, const QStringList& digests)
{
    const auto machine = makeMachineHost();
    std::map<std::string, std::string> out;
    for (const auto& [path, text] : files)
        if (auto existing = machine->host().disk().read(folder + '/' + path);
            existing && *existing != text && !digests.contains(digestClusterFile(path, *existing)))
            out[path] = std::move(*existing);
    return out;
}

} // namespace halab::app
