// Loads the file of --http.config.file. Source: prometheus/common, config/http_config.go (LoadHTTPConfigFile).

#include "base/file_path.h"
#include "base/text.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/key_reader.h"
#include "running/asker.h"

namespace halab::running {

namespace client_file {

using prometheus::Key;

/// Resolves the paths in an HTTP client configuration against the directory of its file. Falls back to the parent
/// directory, which prometheus/common used before 0.69.
class Paths final : public prometheus::Keys {
public:
    Paths(const Disk& disk, const std::string& file)
        : Keys(prometheus::newestRelease())
        , m_disk(disk)
        , m_folder(folderOf(file))
    {
    }

    void path(const Key& /*key*/, std::string& path) override { path = find(path); }
    void headers(const Key& /*key*/, std::map<std::string, outbound::HeaderValues>& headers) override
    {
        for (auto& [name, values] : headers)
            for (std::string& file : values.files)
                file = find(file);
    }

private:
    std::string find(const std::string& path) const
    {
        const auto beside = joinPath(m_folder, path), above = joinPath(folderOf(m_folder), path);
        return !m_disk.exists(beside) && m_disk.exists(above) ? above : beside;
    }

    const Disk& m_disk;
    std::string m_folder;
};

} // namespace client_file

outbound::ClientConfig usualClient()
{
    outbound::ClientConfig out;
    out.proxy.fromEnvironment = true;
    return out;
}

Result<outbound::ClientConfig> readClientFile(const Disk& disk, const std::string& path)
{
    const auto text = disk.read(path);
    HALAB_TRY(text);
    const auto root = yaml::load(*text, path, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    outbound::ClientConfig out;
    prometheus::Reading reading(path, prometheus::newestRelease());
    prometheus::KeyReader reader(*root, "config.plain", reading);
    clientKeys(reader, out);
    reader.finish();
    HALAB_TRY(reading.outcome());
    client_file::Paths paths(disk, path);
    clientKeys(paths, out);
    return out;
}

} // namespace halab::running
