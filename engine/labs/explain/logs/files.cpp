#include "explain/logs/files.h"

#include "base/i18n.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "explain/logs/file_names.h"
#include "explain/logs/history_event_parser.h"
#include "explain/logs/log_segmenter.h"
#include "explain/logs/snapshots.h"
#include "explain/logs/unpack.h"
#include "explain/logs/warnings.h"
#include "host/standard_input.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace {

constexpr std::size_t mebibyte = std::size_t{1024} * 1024;
constexpr std::size_t sampleBytesMax = std::size_t{64} * 1024; ///< The size of an excerpt that somebody would paste.
constexpr int folderDepthMax = 6; ///< How many levels of subfolders are searched.

struct InputPath {
    /// Name of the server that wrote the log, as given by the user. If empty, the name is detected.
    std::string member;
    std::string path;
    bool isExplicit = true; ///< The user named this file, so an unknown format is an error instead of being skipped.
};

/// Returns true for a folder, even an empty one. A pipe counts as a file: `halab explain <(docker logs
/// alertmanager-1)`.
bool isFolder(const Disk& disk, const std::string& path)
{
    const auto real = disk.follow(path);
    return !disk.list(path).empty() || (real && !real->isRegular && disk.exists(path + "/."));
}

void findLogFiles(
    const Disk& disk, const InputPath& folder, int depth, std::size_t filesMax, std::vector<InputPath>& out)
{
    for (const auto& name : disk.list(folder.path)) {
        const InputPath inner{.member = folder.member, .path = folder.path + "/" + name, .isExplicit = false};
        if (out.size() > filesMax)
            return;
        if (name.ends_with('/') && depth < folderDepthMax && !name.starts_with('.'))
            findLogFiles(
                disk, {inner.member, inner.path.substr(0, inner.path.size() - 1), false}, depth + 1, filesMax, out);
        else if (isNamedLikeALog(name))
            out.push_back(inner);
    }
}

/// Parses an argument of the form "PATH" or "NAME=PATH", where NAME is the server's name. If the whole argument names
/// an existing file, it is taken as a path even if it contains "=".
InputPath parseInputPath(const Disk& disk, const std::string& argument)
{
    const auto equals = argument.find('=');
    const bool isNamed =
        equals != std::string::npos && equals > 0 && argument.find('/') > equals && !disk.exists(argument);
    InputPath out = isNamed ? InputPath{.member = argument.substr(0, equals), .path = argument.substr(equals + 1)}
                            : InputPath{.member = {}, .path = argument};
    while (out.path.size() > 1 && out.path.ends_with('/'))
        out.path.pop_back();
    if (out.path == "-")
        out.path = standardInputName;
    return out;
}

/// Accumulates the contents of log and snapshot files into PackedLogs.
class LogFileReader {
public:
    LogFileReader(const Disk& disk, const LogReadLimits& limits, const LogTimeRange& range)
        : m_disk(disk)
        , m_limits(limits)
        , m_range(range)
    {
    }

    Status read(const InputPath& file)
    {
        auto saved = readBytes(file);
        HALAB_TRY(saved);
        auto content = decodeFile(std::move(*saved), m_limits.bytesMax - m_bytesRead, tooLargeMessage());
        if (!content)
            return skip(file, content.error().message);
        m_bytesRead += content->bytes.size();
        if (m_bytesRead > m_limits.bytesMax)
            return fileError(file, tooLargeMessage());
        const bool isRead =
            readLog(file, *content) || readSnapshot(file, content->bytes) || readPastedErrors(file, content->bytes);
        if (m_eventCount > m_limits.eventsMax)
            return fileError(file,
                formatText(
                    I18n::tr("the files have more than %1 events, without those that only repeat others. Read fewer "
                             "hours with --since and --until"),
                    {std::to_string(m_limits.eventsMax)}));
        if (isRead)
            m_clusterHistory.files.push_back(file.path);
        else if (file.isExplicit || !content->bytes.empty())
            return skip(file, I18n::tr("this is not a log or a snapshot (nflog, silences) of an Alertmanager"));
        return {};
    }

    Result<PackedLogs> finish()
    {
        if (m_clusterHistory.files.empty() && !m_clusterHistory.unreadFiles.empty())
            return std::unexpected(m_clusterHistory.unreadFiles.front());
        if (m_clusterHistory.files.empty())
            return fail(ErrorKind::NotFound, "no Alertmanager logs or snapshots (nflog, silences) found here");
        if (m_loggedRange.since <= m_loggedRange.until && !m_hasLineInRange)
            return fail(ErrorKind::NotFound,
                "no line lies in this time range: the logs go from " + formatRfc3339Milli(m_loggedRange.since) +
                    " to " + formatRfc3339Milli(m_loggedRange.until));
        PackedLogs out{.metadata = std::move(m_clusterHistory), .events = {}, .owners = {{}}};
        for (HistoryEvent& event : std::exchange(out.metadata.events, {})) { // events from snapshots
            redactGroupKeys(event);
            if (isInRange(event.at))
                out.events.emplace_back(std::move(event));
        }
        addSegments(std::move(m_segments), out);
        std::ranges::stable_sort(out.events, {}, &PackedEvent::at);
        return out;
    }

private:
    static std::unexpected<Error> fileError(const InputPath& file, std::string message)
    {
        return std::unexpected(
            Error{.kind = ErrorKind::InvalidInput, .message = std::move(message), .file = file.path});
    }

    /// Returns an error if the user named `file`. Otherwise records that it was not read.
    Status skip(const InputPath& file, std::string reason)
    {
        if (file.isExplicit)
            return fileError(file, std::move(reason));
        m_clusterHistory.unreadFiles.push_back(fileError(file, std::move(reason)).error());
        return {};
    }

    std::string tooLargeMessage() const
    {
        return formatText(
            I18n::tr("the files are too large: more than %1 MiB together, when unpacked. Keep only the hours "
                     "that you need"),
            {std::to_string(m_limits.bytesMax / mebibyte)});
    }

    Result<std::string> readBytes(const InputPath& file) const
    {
        if (const auto real = m_disk.follow(file.path); real && real->isRegular && real->bytes > 0)
            return real->bytes > m_limits.bytesMax - m_bytesRead
                ? fileError(file, tooLargeMessage())
                : m_disk.readRange(file.path, 0, static_cast<std::size_t>(real->bytes));
        auto bytes = m_disk.read(file.path == standardInputName ? standardInputPath : file.path);
        if (!bytes && bytes.error().kind == ErrorKind::Limit)
            return fileError(file, I18n::tr("more than 64 MiB from a pipe: save it as a file first"));
        return bytes;
    }

    bool isInRange(Time at) const { return at >= m_range.since && at <= m_range.until; }

    /// Records a line's timestamp and returns true if the line should be kept. `event` is the event parsed from it, if
    /// any.
    bool acceptLine(Time at, const std::optional<HistoryEvent>& event)
    {
        m_loggedRange = {.since = std::min(m_loggedRange.since, at), .until = std::max(m_loggedRange.until, at)};
        m_hasLineInRange = m_hasLineInRange || isInRange(at);
        if (at >= m_range.since || !event)
            return isInRange(at);
        if (event->kind == HistoryEventKind::Flushed && m_clusterHistory.olderGroups.size() < m_limits.eventsMax)
            m_clusterHistory.olderGroups.insert(event->target.group);
        return affectsMembership(event->kind);
    }

    static std::string memberOf(const InputPath& file)
    {
        return file.member.empty() ? memberNameFromPath(file.path) : file.member;
    }

    /// Reads `content` as a log and frees its bytes. Returns false, leaving it intact, if it is not a log.
    bool readLog(const InputPath& file, DecodedFile& content)
    {
        LogSegmenter segmenter({.name = memberOf(file),
            .folder = std::string(fileNameOf(folderOf(file.path))),
            .file = file.path,
            .isNamedByUser = !file.member.empty()});
        WarningCollector warnings;
        bool isLog = false;
        forEachSavedLine(content.bytes, [&](const SavedLine& saved) {
            isLog = true;
            const auto eventCount = m_eventCount + segmenter.eventCount();
            auto event = eventCount > m_limits.eventsMax ? std::nullopt : parseHistoryEvent(saved.line);
            if (!acceptLine(saved.line.at, event))
                return;
            warnings.add(saved, event);
            if (event) {
                if (event->at == unknownLogTime)
                    event->target.group.clear(); // without a time, it cannot be part of a group's story
                event->source.line = saved.number;
                event->source.offset = saved.offset;
                if (!content.isUnchanged)
                    event->source.text = saved.text.substr(0, m_limits.storedLineBytesMax);
            }
            segmenter.add(saved, std::move(event), eventCount >= m_limits.repetitionFilterThreshold);
        });
        if (!isLog)
            return false;
        std::string().swap(content.bytes);
        m_eventCount += segmenter.eventCount();
        segmenter.finish(m_segments);
        warnings.finish(file.path, m_clusterHistory.warnings);
        return true;
    }

    /// Reads a few warnings or errors that were copied without their timestamps. Returns false if there are none.
    bool readPastedErrors(const InputPath& file, std::string_view bytes)
    {
        DecodedFile dated{.bytes = addMissingTimestamps(bytes.substr(0, sampleBytesMax)), .isUnchanged = false};
        return bytes.size() <= sampleBytesMax && readLog(file, dated);
    }

    /// Reads a snapshot or silence list, or returns false if `bytes` is neither. An empty snapshot is valid.
    bool readSnapshot(const InputPath& file, std::string_view bytes)
    {
        const auto name = fileNameOf(file.path);
        if (readSilenceList(bytes, m_clusterHistory))
            return true;
        const auto before = m_clusterHistory.events.size();
        const bool isSilences = name.contains("silences");
        if (!isSilences && readNotificationLog(bytes, memberOf(file), file.path, m_clusterHistory) &&
            (!bytes.empty() || name.contains("nflog"))) {
            m_clusterHistory.members.try_emplace(memberOf(file));
            m_eventCount += m_clusterHistory.events.size() - before;
            return true;
        }
        m_clusterHistory.events.resize(before);
        return (isSilences || !bytes.empty()) && readSilences(bytes, m_clusterHistory).has_value();
    }

    const Disk& m_disk;
    const LogReadLimits& m_limits;
    LogTimeRange m_range;
    /// The time range of all log lines that were read, including skipped lines.
    LogTimeRange m_loggedRange{.since = Time::max(), .until = Time::min()};
    bool m_hasLineInRange = false;
    std::size_t m_bytesRead = 0, m_eventCount = 0;
    std::vector<LogSegment> m_segments;
    ClusterHistory m_clusterHistory;
};

} // namespace

bool looksLikeServerLog(std::string_view text)
{
    bool out = false;
    const auto inspect = [&out](const SavedLine& saved) {
        out = out || saved.line.isFromAlertmanager() || saved.line.isFromPrometheus() ||
            parseHistoryEvent(saved.line).has_value() || !saved.line.text("caller").empty() ||
            saved.line.text("source").contains(".go:");
    };
    forEachSavedLine(text.substr(0, sampleBytesMax), inspect);
    if (!out && text.size() <= sampleBytesMax)
        forEachSavedLine(addMissingTimestamps(text), inspect);
    return out;
}

Result<PackedLogs> readPackedLogs(
    const Disk& disk, const std::vector<std::string>& paths, const LogReadLimits& limits, const LogTimeRange& range)
{
    std::vector<InputPath> files;
    for (const auto& argument : paths) {
        const auto input = parseInputPath(disk, argument);
        if (isFolder(disk, input.path))
            findLogFiles(disk, input, 0, limits.filesMax, files);
        else
            files.push_back(input);
    }
    if (files.size() > limits.filesMax)
        return fail(
            ErrorKind::Limit, "more than " + std::to_string(limits.filesMax) + " files: name only those that you need");
    LogFileReader reader(disk, limits, range);
    for (const auto& file : files)
        HALAB_TRY(reader.read(file));
    return reader.finish();
}

Result<ClusterHistory> readFiles(
    const Disk& disk, const std::vector<std::string>& paths, const LogReadLimits& limits, const LogTimeRange& range)
{
    return readPackedLogs(disk, paths, limits, range).transform(&PackedLogs::unpackAll);
}

} // namespace halab::explain
