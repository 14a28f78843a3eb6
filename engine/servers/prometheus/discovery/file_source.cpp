#include "prometheus/discovery/file_source.h"

#include "base/ascii.h"
#include "base/hash.h"
#include "prometheus/discovery/target_list.h"

namespace halab::prometheus {

namespace {

constexpr std::size_t targetFilesMax = 10'000;
constexpr char fileReadErrorsMetric[] = "prometheus_sd_file_read_errors_total";
constexpr char fileMtimeMetric[] = "prometheus_sd_file_mtime_seconds";

} // namespace

FileSource::FileSource(FileDiscovery config, TargetSourceContext context)
    : TargetSource(std::move(context), "file")
    , m_config(std::move(config))
{
}

FileSource::~FileSource()
{
    for (const auto& [file, state] : m_fileStates)
        metrics().remove(fileMtimeMetric, {file});
}

void FileSource::poll() { scanFiles(host().clock().elapsed() - m_lastFullScanAt >= m_config.refreshInterval); }

void FileSource::scanFiles(bool force)
{
    const Duration startedAt = host().clock().elapsed();
    if (force)
        m_lastFullScanAt = startedAt;
    std::map<std::string, FileState> states;
    for (const std::string& pattern : m_config.files)
        for (const std::string& file : glob(host().disk(), pattern))
            if (!states.contains(file) && states.size() < targetFilesMax)
                readFile(file, force, states);
    for (const auto& [file, state] : std::exchange(m_fileStates, std::move(states)))
        if (!m_fileStates.contains(file))
            dropFileTargets(file);
    updateMtimeMetrics();
    if (force)
        metrics()
            .summary("prometheus_sd_file_scan_duration_seconds", "The duration of the File-SD scan in seconds.",
                {0.5, 0.9, 0.99})
            .observe(seconds(host().clock().elapsed() - startedAt));
}

void FileSource::readFile(const std::string& file, bool force, std::map<std::string, FileState>& states)
{
    const auto previous = m_fileStates.find(file);
    FileState& current = states[file];
    if (previous != m_fileStates.end())
        current = previous->second;
    const auto fileInfo = host().disk().follow(file);
    const bool isUnchanged = fileInfo && !isZero(fileInfo->modifiedAt) && fileInfo->path == current.fileInfo.path &&
        fileInfo->bytes == current.fileInfo.bytes && fileInfo->modifiedAt == current.fileInfo.modifiedAt;
    if (isUnchanged && !force)
        return;
    auto text = fileInfo && fileInfo->bytes > targetListBytesMax
        ? fail(ErrorKind::Limit, "read " + file + ": file too large")
        : host().disk().read(file);
    const std::uint64_t hash = text ? xxh64(*text) : 0;
    if (text && previous != m_fileStates.end() && hash == current.contentHash && !force)
        return;
    current = {.fileInfo = fileInfo.value_or(RealFile{}), .contentHash = hash, .mtimeSeconds = current.mtimeSeconds};
    auto groups = text ? parseTargets(file, *text) : std::unexpected(text.error());
    if (!groups) {
        metrics().counter(fileReadErrorsMetric, "The number of File-SD read errors.").add();
        log("error", "Error reading file", {{"path", file}, {"err", groups.error().message}});
        return reportError(file, groups.error().message);
    }
    if (!isZero(current.fileInfo.modifiedAt)) {
        const auto wholeSeconds = unixMilliseconds(current.fileInfo.modifiedAt) / 1000;
        current.mtimeSeconds = static_cast<double>(wholeSeconds);
    }
    setLabelOnGroups(*groups, "__meta_filepath", file);
    reportTargets(file, std::move(*groups));
}

Result<std::vector<TargetGroup>> FileSource::parseTargets(const std::string& file, std::string_view text) const
{
    const bool allowsUtf8 = services().options.traits().allowsUtf8Names;
    const auto dot = file.rfind('.');
    if (dot != std::string::npos && equalIgnoringCase(std::string_view(file).substr(dot), ".json"))
        return readJsonTargets(text, allowsUtf8);
    return readYamlTargets(text, file, allowsUtf8);
}

/// Sets the modification time gauge of each file. This must run after every scan: two sources may read the same file,
/// and destroying either source removes the file's series.
void FileSource::updateMtimeMetrics() const
{
    for (const auto& [file, state] : m_fileStates)
        if (state.mtimeSeconds > 0)
            metrics()
                .gauge(fileMtimeMetric, "Timestamp (mtime) of files read by FileSD. Timestamp is set at read time.",
                    {"filename"}, {file})
                .set(state.mtimeSeconds);
}

void FileSource::dropFileTargets(const std::string& file) const
{
    metrics().remove(fileMtimeMetric, {file});
    reportTargets(file, {});
}

} // namespace halab::prometheus
