#include "lab/recording/recording.h"

#include "base/gzip_stream.h"
#include "base/text.h"
#include "base/words.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/recording/lines.h"

#include <algorithm>
#include <sstream>

namespace halab::lab {

namespace recording_detail {

constexpr std::size_t entriesMax = 20'000'000, filesMax = 500, bodiesMax = 2'000'000;
/// Limit for the estimated memory of the entries. A small file can decompress to a lot of repeated data.
constexpr std::size_t memoryMax = 2048UL * 1024 * 1024;

tl::unexpected<Error> damaged(const std::string& what)
{
    return fail(ErrorKind::InvalidInput, "this recording is damaged: " + what);
}

/// Resolves "." and "..": "labs/x/../../conf/a.yml" → "conf/a.yml". Returns std::nullopt if the path escapes its root.
std::optional<std::string> plainPath(const std::string& path)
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
class Reader {
public:
    Status take(std::string_view line)
    {
        ++m_line;
        const auto value = json::parse(line);
        if (!value || !value->object())
            return m_line == 1 ? fail(ErrorKind::InvalidInput, "this is not a recording of HA Lab") : damaged(place());
        if (m_line == 1) {
            auto lab = recording_lines::readHead(*value);
            HALAB_TRY(lab);
            m_out.lab = std::move(*lab);
            return {};
        }
        if (m_hasEnded)
            return damaged("there is more text after its end");
        m_memory += line.size() + sizeof(RecordedEntry);
        if (m_out.entries.size() >= entriesMax || m_memory > memoryMax)
            return fail(ErrorKind::Limit, "this recording is too long to open");
        const auto& start = m_out.lab.startedAt;
        if ((*value)["file"].string())
            return takeFile(*value);
        if ((*value)["body"].number() && (*value)["api"].isNull())
            return takeBody(*value);
        if (!(*value)["end"].isNull()) {
            const auto end = recording_lines::readEnd(*value, start);
            if (!end)
                return damaged(place());
            m_out.result = *end;
            m_hasEnded = true;
            return {};
        }
        auto entry = recording_lines::readEntry(*value, start, [this](std::size_t number) { return bodyOf(number); });
        if (!entry || !isInOrder(*entry))
            return damaged(place());
        m_out.entries.push_back(std::move(*entry));
        return {};
    }

    Result<Recording> done()
    {
        if (!m_hasEnded)
            return damaged("its end is missing");
        if (!m_out.lab.files.contains("lab.yaml"))
            return damaged("its lab is missing");
        return std::move(m_out);
    }

private:
    std::string place() const { return "line " + std::to_string(m_line); }

    Status takeFile(const json::Value& line)
    {
        const auto path = line["file"].text();
        const auto whole = plainPath(labFolder(m_out.lab) + "/" + path);
        const bool isInside = whole && (whole->starts_with(labFolder(m_out.lab) + "/") || whole->starts_with("conf/"));
        if (!isInside || !line["text"].string() || path.starts_with('/') || m_out.lab.files.size() >= filesMax)
            return damaged(place());
        m_out.lab.files[path] = line["text"].text();
        return {};
    }

    Status takeBody(const json::Value& line)
    {
        auto body = recording_lines::readBody(line, [this](std::size_t number) { return bodyOf(number); });
        if (*line["body"].number() != static_cast<double>(m_bodies.size() + 1) || m_bodies.size() >= bodiesMax || !body)
            return damaged(place());
        m_memory += body->size();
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
        const auto* heard = std::get_if<HeardEvent>(&entry);
        return !heard || std::exchange(m_lastEvent, heard->event.id) < heard->event.id;
    }

    Recording m_out;
    std::vector<SharedText> m_bodies;
    EventId m_lastEvent = 0;
    std::size_t m_line = 0, m_memory = 0;
    bool m_hasEnded = false;
};

} // namespace recording_detail

bool looksLikeRecording(std::string_view begin)
{
    constexpr std::string_view first = "{\"halab_recording\":";
    std::string text;
    // The prefix of a longer file decompresses to some text before it fails as truncated, so ignore the error.
    (void)eachPieceOf(begin, [&](std::string_view piece) -> Status {
        text += piece.substr(0, first.size());
        return text.size() < first.size() ? Status{} : fail(ErrorKind::Canceled, "that is enough");
    });
    return text.starts_with(first);
}

Result<Recording> readRecording(std::string_view bytes)
{
    namespace detail = recording_detail;
    if (!looksLikeRecording(bytes.substr(0, beginBytes)))
        return fail(ErrorKind::InvalidInput, "this is not a recording of HA Lab");
    detail::Reader reader;
    Status taken;
    const auto unpacked =
        eachLineOf(bytes, recording_lines::bounds, [&](std::string_view line) { return taken = reader.take(line); });
    HALAB_TRY(taken);
    if (!unpacked)
        return detail::damaged(unpacked.error().message);
    return reader.done();
}

Result<Recording> readRecordingFile(const Disk& disk, const std::string& path)
{
    const auto named = [&](Error error) {
        error.file = path;
        return tl::unexpected(std::move(error));
    };
    const auto size = disk.size(path);
    HALAB_TRY(size);
    if (*size > Recording::fileBytesMax)
        return named({.kind = ErrorKind::Limit,
            .message = "this is not a recording of HA Lab: the file is too large",
            .file = {}});
    const auto bytes = disk.read(path);
    HALAB_TRY(bytes);
    auto recording = readRecording(*bytes);
    if (!recording)
        return named(recording.error());
    return recording;
}

std::string labFolder(const RecordedLab& lab) { return "labs/" + lab.id; }

std::map<std::string, std::string> layoutOf(const RecordedLab& lab)
{
    std::map<std::string, std::string> out;
    for (const auto& [path, text] : lab.files)
        out[recording_detail::plainPath(labFolder(lab) + "/" + path).value_or(path)] = text;
    return out;
}

Result<Exercise> exerciseOf(const RecordedLab& lab)
{
    const auto world = makeSimulatedWorld();
    auto& host = world->addHost({.name = "recording", .publishedPorts = {}, .mountedFiles = layoutOf(lab)});
    auto exercise = loadExercise(host.disk(), labFolder(lab), lab.timing);
    if (exercise)
        translate(host.disk(), Words::language(), *exercise);
    return exercise;
}

} // namespace halab::lab
