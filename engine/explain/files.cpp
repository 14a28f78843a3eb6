#include "explain/files.h"

#include "base/rfc3339.h"
#include "base/text.h"
#include "base/words.h"
#include "explain/file_names.h"
#include "explain/file_runs.h"
#include "explain/log_facts.h"
#include "explain/snapshots.h"
#include "explain/unpack.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace files_detail {

constexpr std::size_t mebibyte = std::size_t{1024} * 1024;
constexpr int foldersMax = 6; ///< How many levels of subfolders are searched.

struct Given {
    std::string member; ///< The member name given by the user, or empty to detect it.
    std::string path;
    bool wasNamed = true; ///< The user named this file, so an unknown format is an error instead of being skipped.
};

/// Returns true for a folder, even an empty one. A pipe counts as a file: `halab explain <(docker logs
/// alertmanager-1)`.
bool isFolder(const Disk& disk, const std::string& path)
{
    const auto real = disk.follow(path);
    return !disk.list(path).empty() || (real && !real->isRegular && disk.exists(path + "/."));
}

void search(const Disk& disk, const Given& folder, int depth, std::size_t most, std::vector<Given>& out)
{
    for (const auto& name : disk.list(folder.path)) {
        const Given inner{.member = folder.member, .path = folder.path + "/" + name, .wasNamed = false};
        if (out.size() > most)
            return;
        if (name.ends_with('/') && depth < foldersMax && !name.starts_with('.'))
            search(disk, {inner.member, inner.path.substr(0, inner.path.size() - 1), false}, depth + 1, most, out);
        else if (isNamedLikeALog(name))
            out.push_back(inner);
    }
}

/// Splits a "NAME=PATH" argument, unless a file with that literal name exists.
Given given(const Disk& disk, const std::string& word)
{
    const auto equals = word.find('=');
    const bool isNamed = equals != std::string::npos && equals > 0 && word.find('/') > equals && !disk.exists(word);
    Given out = isNamed ? Given{.member = word.substr(0, equals), .path = word.substr(equals + 1)}
                        : Given{.member = {}, .path = word};
    while (out.path.size() > 1 && out.path.ends_with('/'))
        out.path.pop_back();
    return out;
}

/// Accumulates the contents of log and snapshot files into PackedLogs.
class Reader {
public:
    Reader(const Disk& disk, const FileLimits& limits, const TimeRange& range)
        : m_disk(disk)
        , m_limits(limits)
        , m_range(range)
    {
    }

    Status read(const Given& file)
    {
        auto saved = bytesOf(file);
        HALAB_TRY(saved);
        auto content = unpacked(std::move(*saved), m_limits.bytes - m_bytes, tooMuch());
        if (!content)
            return file.wasNamed ? refuse(file, content.error().message) : Status{};
        m_bytes += content->bytes.size();
        if (m_bytes > m_limits.bytes)
            return refuse(file, tooMuch());
        const bool isRead = readLog(file, *content) || readSnapshot(file, content->bytes);
        if (m_facts > m_limits.facts)
            return refuse(file,
                filled(
                    Words::tr("the files have more than %1 events, without those that only repeat others. Read fewer "
                              "hours with --since and --until"),
                    {std::to_string(m_limits.facts)}));
        if (isRead)
            m_record.files.push_back(file.path);
        else if (file.wasNamed)
            return refuse(file, Words::tr("this is not a log or a snapshot (nflog, silences) of an Alertmanager"));
        return {};
    }

    Result<PackedLogs> take()
    {
        if (m_record.files.empty())
            return fail(ErrorKind::NotFound, "no Alertmanager logs or snapshots (nflog, silences) found here");
        if (m_seen.since <= m_seen.until && !m_hasLineInRange)
            return fail(ErrorKind::NotFound,
                "no line lies in this time range: the logs go from " + formatRfc3339Milli(m_seen.since) + " to " +
                    formatRfc3339Milli(m_seen.until));
        PackedLogs out{.frame = std::move(m_record), .facts = {}, .owners = {{}}};
        for (Fact& kept : std::exchange(out.frame.facts, {})) // events from snapshots
            if (isInRange(kept.at))
                out.facts.emplace_back(std::move(kept));
        addRuns(std::move(m_runs), out);
        std::ranges::stable_sort(out.facts, {}, &PackedFact::at);
        return out;
    }

private:
    static tl::unexpected<Error> refuse(const Given& file, std::string message)
    {
        return tl::unexpected(Error{.kind = ErrorKind::InvalidInput, .message = std::move(message), .file = file.path});
    }

    std::string tooMuch() const
    {
        return filled(
            Words::tr("the files are too large: more than %1 MiB together, when unpacked. Keep only the hours "
                      "that you need"),
            {std::to_string(m_limits.bytes / mebibyte)});
    }

    Result<std::string> bytesOf(const Given& file) const
    {
        if (const auto real = m_disk.follow(file.path); real && real->isRegular && real->bytes > 0)
            return real->bytes > m_limits.bytes - m_bytes
                ? refuse(file, tooMuch())
                : m_disk.readRange(file.path, 0, static_cast<std::size_t>(real->bytes));
        auto bytes = m_disk.read(file.path);
        if (!bytes && bytes.error().kind == ErrorKind::Limit)
            return refuse(file, Words::tr("more than 64 MiB from a pipe: save it as a file first"));
        return bytes;
    }

    bool isInRange(Time at) const { return at >= m_range.since && at <= m_range.until; }

    /// Records a line's timestamp and returns true if the line should be kept. `event` is the event parsed from it, if
    /// any.
    bool takes(Time at, const std::optional<Fact>& fact)
    {
        m_seen = {.since = std::min(m_seen.since, at), .until = std::max(m_seen.until, at)};
        m_hasLineInRange = m_hasLineInRange || isInRange(at);
        if (at >= m_range.since || !fact)
            return isInRange(at);
        if (fact->what == What::Flushed && m_record.olderGroups.size() < m_limits.facts)
            m_record.olderGroups.insert(fact->target.group);
        return isOfMembers(fact->what);
    }

    static std::string memberOf(const Given& file)
    {
        return file.member.empty() ? memberNamed(file.path) : file.member;
    }

    /// Reads `content` as a log and frees its bytes. Returns false, leaving it intact, if it is not a log.
    bool readLog(const Given& file, Unpacked& content)
    {
        FileRuns runs({.name = memberOf(file),
            .folder = std::string(fileNameOf(folderOf(file.path))),
            .file = file.path,
            .isNamed = !file.member.empty()});
        bool isLog = false;
        eachSavedLine(content.bytes, [&](const SavedLine& saved) {
            isLog = true;
            const auto held = m_facts + runs.facts();
            auto fact = held > m_limits.facts ? std::nullopt : readFact(saved.line);
            if (!takes(saved.line.at, fact))
                return;
            if (fact) {
                fact->source.line = saved.number;
                fact->source.offset = saved.offset;
                if (!content.isAsSaved)
                    fact->source.text = saved.text.substr(0, m_limits.lineKept);
            }
            runs.add(saved, std::move(fact), held >= m_limits.routineKept);
        });
        if (!isLog)
            return false;
        std::string().swap(content.bytes);
        m_facts += runs.facts();
        runs.finish(m_runs);
        return true;
    }

    /// Reads a snapshot or silence list, or returns false if `bytes` is neither. An empty snapshot is valid.
    bool readSnapshot(const Given& file, std::string_view bytes)
    {
        const auto name = fileNameOf(file.path);
        if (readSilenceList(bytes, m_record))
            return true;
        const auto before = m_record.facts.size();
        const bool isSilences = name.find("silences") != std::string_view::npos;
        if (!isSilences && readNotificationLog(bytes, memberOf(file), file.path, m_record) &&
            (!bytes.empty() || name.find("nflog") != std::string_view::npos)) {
            m_record.members.try_emplace(memberOf(file));
            m_facts += m_record.facts.size() - before;
            return true;
        }
        m_record.facts.resize(before);
        return (isSilences || !bytes.empty()) && readSilences(bytes, m_record).has_value();
    }

    const Disk& m_disk;
    const FileLimits& m_limits;
    TimeRange m_range;
    TimeRange m_seen{.since = Time::max(), .until = Time::min()}; ///< The range of all lines, including skipped ones.
    bool m_hasLineInRange = false;
    std::size_t m_bytes = 0, m_facts = 0;
    std::vector<Run> m_runs;
    Record m_record;
};

} // namespace files_detail

Result<PackedLogs> readPacked(
    const Disk& disk, const std::vector<std::string>& paths, const FileLimits& limits, const TimeRange& range)
{
    using namespace files_detail;
    std::vector<Given> files;
    for (const auto& word : paths) {
        const auto one = given(disk, word);
        if (isFolder(disk, one.path))
            search(disk, one, 0, limits.files, files);
        else
            files.push_back(one);
    }
    if (files.size() > limits.files)
        return fail(
            ErrorKind::Limit, "more than " + std::to_string(limits.files) + " files: name only those that you need");
    Reader reader(disk, limits, range);
    for (const auto& file : files)
        HALAB_TRY(reader.read(file));
    return reader.take();
}

Result<Record> readFiles(
    const Disk& disk, const std::vector<std::string>& paths, const FileLimits& limits, const TimeRange& range)
{
    return readPacked(disk, paths, limits, range).map(&PackedLogs::whole);
}

} // namespace halab::explain
