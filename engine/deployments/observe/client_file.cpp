// Loads the file of --http.config.file. Source: prometheus/common, config/http_config.go (LoadHTTPConfigFile).

#include "base/file_path.h"
#include "base/text.h"
#include "observe/cluster_api_client.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/key_reader.h"

namespace halab::observe {

namespace {

using prometheus::ConfigKey;

/// Resolves the paths in an HTTP client configuration against the directory of its file. Falls back to the parent
/// directory, which prometheus/common used before 0.69.
class ClientPathResolver final : public prometheus::ConfigVisitor {
public:
    ClientPathResolver(const Disk& disk, const std::string& file)
        : ConfigVisitor(prometheus::newestRelease())
        , m_disk(disk)
        , m_folder(folderOf(file))
    {
    }

    void path(const ConfigKey& /*key*/, std::string& path) override { path = resolve(path); }
    void headers(const ConfigKey& /*key*/, std::map<std::string, outbound::HeaderValues>& headers) override
    {
        for (auto& [name, values] : headers)
            for (std::string& file : values.files)
                file = resolve(file);
    }

private:
    std::string resolve(const std::string& path) const
    {
        const auto inSameFolder = joinPath(m_folder, path), inParentFolder = joinPath(folderOf(m_folder), path);
        return !m_disk.exists(inSameFolder) && m_disk.exists(inParentFolder) ? inParentFolder : inSameFolder;
    }

    const Disk& m_disk;
    std::string m_folder;
};

} // namespace

outbound::ClientConfig defaultClientConfig()
{
    outbound::ClientConfig out;
    out.proxy.fromEnvironment = true;
    return out;
}

Result<outbound::ClientConfig> loadHttpConfigFile(const Disk& disk, const std::string& path)
{
    const auto text = disk.read(path);
    HALAB_TRY(text);
    const auto root = yaml::load(*text, path, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    outbound::ClientConfig out;
    prometheus::Reading context(path, prometheus::newestRelease());
    prometheus::KeyReader reader(*root, "config.plain", context);
    visitClientKeys(reader, out);
    reader.finish();
    HALAB_TRY(context.outcome());
    ClientPathResolver pathResolver(disk, path);
    visitClientKeys(pathResolver, out);
    return out;
}

} // namespace halab::observe
