#include "prometheus/discovery/file_source.h"

#include "base/ascii.h"
#include "base/hash.h"
#include "prometheus/discovery/target_list.h"

namespace halab::prometheus {

namespace {

constexpr std::size_t targetFilesMax = 10'000;
constexpr char fileReadErrors[] = "prometheus_sd_file_read_errors_total";
constexpr char fileTimes[] = "prometheus_sd_file_mtime_seconds";

} // namespace

FileSource::FileSource(FileDiscovery config, SourceSetting setting)
    : TargetSource(std::move(setting), "file")
    , m_config(std::move(config))
{
}

FileSource::~FileSource()
{
    for (const auto& [file, what] : m_seen)
        metrics().remove(fileTimes, {file});
}

void FileSource::lookAgain() { look(host().clock().elapsed() - m_readAt >= m_config.refreshInterval); }

void FileSource::look(bool readsAll)
{
    const Duration began = host().clock().elapsed();
    if (readsAll)
        m_readAt = began;
    std::map<std::string, Seen> seen;
    for (const std::string& pattern : m_config.files)
        for (const std::string& file : glob(host().disk(), pattern))
            if (!seen.contains(file) && seen.size() < targetFilesMax)
                read(file, readsAll, seen);
    for (const auto& [file, what] : std::exchange(m_seen, std::move(seen)))
        if (!m_seen.contains(file))
            forget(file);
    tellTimes();
    if (readsAll)
        metrics()
            .summary("prometheus_sd_file_scan_duration_seconds", "The duration of the File-SD scan in seconds.",
                {0.5, 0.9, 0.99})
            .observe(seconds(host().clock().elapsed() - began));
}

void FileSource::read(const std::string& file, bool readsAll, std::map<std::string, Seen>& seen)
{
    const auto before = m_seen.find(file);
    Seen& now = seen[file];
    if (before != m_seen.end())
        now = before->second;
    const auto real = host().disk().follow(file);
    const bool isSame = real && !isZero(real->modifiedAt) && real->path == now.real.path &&
        real->bytes == now.real.bytes && real->modifiedAt == now.real.modifiedAt;
    if (isSame && !readsAll)
        return;
    auto text = real && real->bytes > targetListBytesMax ? fail(ErrorKind::Limit, "read " + file + ": file too large")
                                                         : host().disk().read(file);
    const std::uint64_t hash = text ? xxh64(*text) : 0;
    if (text && before != m_seen.end() && hash == now.hash && !readsAll)
        return;
    now = {.real = real.value_or(RealFile{}), .hash = hash, .changedAt = now.changedAt};
    auto groups = text ? targetsIn(file, *text) : tl::unexpected(text.error());
    if (!groups) {
        metrics().counter(fileReadErrors, "The number of File-SD read errors.").add();
        log("error", "Error reading file", {{"path", file}, {"err", groups.error().message}});
        return failed(file, groups.error().message);
    }
    if (!isZero(now.real.modifiedAt)) {
        const auto wholeSeconds = unixMilliseconds(now.real.modifiedAt) / 1000;
        now.changedAt = static_cast<double>(wholeSeconds);
    }
    addLabel(*groups, "__meta_filepath", file);
    found(file, std::move(*groups));
}

Result<std::vector<TargetGroup>> FileSource::targetsIn(const std::string& file, std::string_view text) const
{
    const bool takesUtf8 = services().options.traits().readsUtf8;
    const auto dot = file.rfind('.');
    if (dot != std::string::npos && equalIgnoringCase(std::string_view(file).substr(dot), ".json"))
        return readJsonTargets(text, takesUtf8);
    return readYamlTargets(text, file, takesUtf8);
}

/// Runs after every scan, because another source that read the same file removes the series when it is destroyed.
void FileSource::tellTimes() const
{
    for (const auto& [file, what] : m_seen)
        if (what.changedAt > 0)
            metrics()
                .gauge(fileTimes, "Timestamp (mtime) of files read by FileSD. Timestamp is set at read time.",
                    {"filename"}, {file})
                .set(what.changedAt);
}

void FileSource::forget(const std::string& file) const
{
    metrics().remove(fileTimes, {file});
    found(file, {});
}

} // namespace halab::prometheus
