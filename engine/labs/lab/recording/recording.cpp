#include "lab/recording/recording.h"

#include "base/gzip_stream.h"
#include "base/i18n.h"
#include "base/text.h"
#include "host/standard_input.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/recording/lines.h"

#include <algorithm>
#include <sstream>

namespace halab::lab {

namespace {

constexpr std::size_t recordingEntriesMax = 20'000'000, recordingFilesMax = 500, bodiesMax = 2'000'000;
/// The maximum estimated memory use of a loaded recording's entries, in bytes. The limit is needed because a small file
/// can decompress to a lot of repeated data.
constexpr std::size_t recordingMemoryMax = 2048UL * 1024 * 1024;

tl::unexpected<Error> damagedRecordingError(const std::string& what)
{
    return fail(ErrorKind::InvalidInput, "this recording is damaged: " + what);
}

/// Resolves "." and "..": "labs/x/../../conf/a.yml" → "conf/a.yml". Returns std::nullopt if the path escapes its root.
std::optional<std::string> normalizeRelativePath(const std::string& path)
{
    std::vector<std::string> parts;
    std::istringstream in(path);
    for (std::string part; std::getline(in, part, '/');) {
        if (part.empty() || part == ".")
            continue;
        if (part != "..") {
            parts.push_back(part);
            continue;
        }
        if (parts.empty())
            return std::nullopt;
        parts.pop_back();
    }
    return joined(parts, "/");
}

/// Builds a Recording from its lines, one at a time.
class RecordingParser {
public:
    Status parseLine(std::string_view line)
    {
        ++m_lineNumber;
        const auto value = json::parse(line);
        if (!value || !value->object())
            return m_lineNumber == 1 ? fail(ErrorKind::InvalidInput, "this is not a recording of HA Lab")
                                     : damagedRecordingError(location());
        if (m_lineNumber == 1) {
            auto lab = recording_lines::readHeader(*value);
            HALAB_TRY(lab);
            m_recording.lab = std::move(*lab);
            return {};
        }
        if (m_hasEnded)
            return damagedRecordingError("there is more text after its end");
        m_estimatedMemory += line.size() + sizeof(RecordedEntry);
        if (m_recording.entries.size() >= recordingEntriesMax || m_estimatedMemory > recordingMemoryMax)
            return fail(ErrorKind::Limit,
                "this recording is too long to open (limit: " + std::to_string(recordingEntriesMax) + " entries and " +
                    std::to_string(recordingMemoryMax >> 20U) + " MiB of memory)");
        const auto& start = m_recording.lab.startedAt;
        if ((*value)["file"].string())
            return parseFileLine(*value);
        if ((*value)["body"].number() && (*value)["api"].isNull())
            return parseBodyLine(*value);
        if (!(*value)["end"].isNull()) {
            const auto end = recording_lines::readEnd(*value, start);
            if (!end)
                return damagedRecordingError(location());
            m_recording.result = *end;
            m_hasEnded = true;
            return {};
        }
        auto entry = recording_lines::readEntry(*value, start, [this](std::size_t number) { return bodyOf(number); });
        if (!entry || !isInOrder(*entry))
            return damagedRecordingError(location());
        m_recording.entries.push_back(std::move(*entry));
        return {};
    }

    Result<Recording> finish()
    {
        if (!m_hasEnded)
            return damagedRecordingError("its end is missing");
        if (!m_recording.lab.files.contains("lab.yaml"))
            return damagedRecordingError("its lab is missing");
        return std::move(m_recording);
    }

private:
    std::string location() const { return "line " + std::to_string(m_lineNumber); }

    Status parseFileLine(const json::Value& line)
    {
        const auto path = line["file"].text();
        const auto fullPath = normalizeRelativePath(labFolder(m_recording.lab) + "/" + path);
        const bool isInside =
            fullPath && (fullPath->starts_with(labFolder(m_recording.lab) + "/") || fullPath->starts_with("conf/"));
        if (!isInside || !line["text"].string() || path.starts_with('/') ||
            m_recording.lab.files.size() >= recordingFilesMax)
            return damagedRecordingError(location());
        m_recording.lab.files[path] = line["text"].text();
        return {};
    }

    Status parseBodyLine(const json::Value& line)
    {
        auto body = recording_lines::readBody(line, [this](std::size_t number) { return bodyOf(number); });
        if (*line["body"].number() != static_cast<double>(m_bodies.size() + 1) || m_bodies.size() >= bodiesMax || !body)
            return damagedRecordingError(location());
        m_estimatedMemory += body->size();
        m_bodies.push_back(std::move(body));
        return {};
    }

    SharedText bodyOf(std::size_t number) const
    {
        return number >= 1 && number <= m_bodies.size() ? m_bodies[number - 1] : SharedText();
    }

    /// Returns false for an event whose id is not greater than the previous one. Event lookups rely on that order.
    bool isInOrder(const RecordedEntry& entry)
    {
        const auto* recorded = std::get_if<RecordedEvent>(&entry);
        return !recorded || std::exchange(m_lastEvent, recorded->event.id) < recorded->event.id;
    }

    Recording m_recording;
    std::vector<SharedText> m_bodies;
    EventId m_lastEvent = 0;
    std::size_t m_lineNumber = 0, m_estimatedMemory = 0;
    bool m_hasEnded = false;
};

} // namespace

bool looksLikeRecording(std::string_view prefix)
{
    constexpr std::string_view signature = "{\"halab_recording\":";
    std::string text;
    // The prefix of a longer file decompresses to some text before it fails as truncated, so ignore the error.
    (void)forEachGzipChunk(prefix, [&](std::string_view piece) -> Status {
        text += piece.substr(0, signature.size());
        return text.size() < signature.size() ? Status{} : fail(ErrorKind::Canceled, "that is enough");
    });
    return text.starts_with(signature);
}

Result<Recording> readRecording(std::string_view bytes)
{
    if (!looksLikeRecording(bytes.substr(0, recordingPrefixBytes)))
        return fail(ErrorKind::InvalidInput, "this is not a recording of HA Lab");
    RecordingParser reader;
    Status lineStatus;
    const auto unpacked = forEachGzipLine(
        bytes, recording_lines::lineLimits, [&](std::string_view line) { return lineStatus = reader.parseLine(line); });
    HALAB_TRY(lineStatus);
    if (!unpacked)
        return damagedRecordingError(unpacked.error().message);
    return reader.finish();
}

Result<Recording> readRecordingFile(const Disk& disk, const std::string& path)
{
    const auto withPath = [&](Error error) {
        error.file = path;
        return tl::unexpected(std::move(error));
    };
    const auto size = path == "-" ? 0 : disk.size(path); // reading a pipe has a limit of its own
    HALAB_TRY(size);
    if (*size > Recording::fileBytesMax)
        return withPath({.kind = ErrorKind::Limit,
            .message = "this is not a recording of HA Lab: the file is too large (limit: " +
                std::to_string(Recording::fileBytesMax >> 20U) + " MiB)",
            .file = {}});
    const auto bytes = disk.read(pathOfArgument(path));
    HALAB_TRY(bytes);
    auto recording = readRecording(*bytes);
    if (!recording)
        return withPath(recording.error());
    return recording;
}

std::string labFolder(const RecordedLab& lab) { return "labs/" + lab.id; }

std::map<std::string, std::string> layoutOf(const RecordedLab& lab)
{
    std::map<std::string, std::string> out;
    for (const auto& [path, text] : lab.files)
        out[normalizeRelativePath(labFolder(lab) + "/" + path).value_or(path)] = text;
    return out;
}

Result<Exercise> exerciseOf(const RecordedLab& lab)
{
    const auto world = makeSimulatedWorld();
    auto& host = world->addHost({.name = "recording", .publishedPorts = {}, .mountedFiles = layoutOf(lab)});
    auto exercise = loadExercise(host.disk(), labFolder(lab), lab.timing, lab.seed);
    if (exercise)
        translate(host.disk(), I18n::language(), *exercise);
    return exercise;
}

} // namespace halab::lab
