#include "lab/recording/recording_reader.h"

#include "lab/recording/lines.h"

#include <algorithm>
#include <variant>

namespace halab::lab {

namespace {

constexpr std::size_t recordingFilesMax = 500;
/// Limits on the response bodies that are in use at one time. A lab has one for each node and API path.
constexpr std::size_t heldBodiesMax = 20'000, heldBodyBytesMax = 1024UL * 1024 * 1024;

/// Returns the limit on the total size of a file's response bodies. Bodies are stored as diffs, so a small crafted file
/// could otherwise take days to decode.
std::uint64_t bodyBytesMax(std::size_t fileBytes)
{
    constexpr std::uint64_t bytesAlwaysAllowed = 2048ULL * 1024 * 1024, expansionMax = 1000;
    return bytesAlwaysAllowed + expansionMax * fileBytes;
}

std::unexpected<Error> damagedRecordingError(const std::string& what)
{
    return fail(ErrorKind::InvalidInput, "this recording is damaged: " + what);
}

} // namespace

RecordingReader::RecordingReader(std::string_view file)
    : m_lines(file, recording_lines::lineLimits(file.size()))
    , m_remainingBodyBytes(bodyBytesMax(file.size()))
{
}

Result<std::optional<RecordedEntry>> RecordingReader::next()
{
    std::optional<RecordedEntry> entry;
    while (!entry) {
        const auto line = m_lines.next();
        if (!line)
            return damagedRecordingError(line.error().message);
        if (!*line)
            break;
        HALAB_TRY(parseLine(**line, entry));
    }
    if (!entry && !m_hasEnded)
        return damagedRecordingError("its end is missing");
    if (!entry && !m_lab.files.contains("lab.yaml"))
        return damagedRecordingError("its lab is missing");
    return entry;
}

std::unexpected<Error> RecordingReader::damagedLineError() const
{
    return damagedRecordingError("line " + std::to_string(m_lineNumber));
}

Status RecordingReader::parseLine(std::string_view text, std::optional<RecordedEntry>& entry)
{
    ++m_lineNumber;
    const auto line = json::parse(text);
    if (!line || !line->object())
        return m_lineNumber == 1 ? fail(ErrorKind::InvalidInput, "this is not a recording of HA Lab")
                                 : damagedLineError();
    if (m_lineNumber == 1) {
        auto lab = recording_lines::readHeader(*line);
        HALAB_TRY(lab);
        m_lab = std::move(*lab);
        return {};
    }
    if (m_hasEnded)
        return damagedRecordingError("there is more text after its end");
    if ((*line)["file"].string())
        return parseFileLine(*line);
    if ((*line)["body"].number() && (*line)["api"].isNull())
        return parseBodyLine(*line);
    if (!(*line)["end"].isNull()) {
        const auto end = recording_lines::readEnd(*line, m_lab.startedAt);
        if (!end)
            return damagedLineError();
        m_result = *end;
        m_hasEnded = true;
        return {};
    }
    entry = recording_lines::readEntry(*line, m_lab.startedAt, [this](std::size_t number) { return bodyOf(number); });
    if (!entry || !isInOrder(*entry))
        return damagedLineError();
    releaseSupersededBodies(*entry);
    return {};
}

Status RecordingReader::parseFileLine(const json::Value& line)
{
    const auto path = line["file"].text();
    const auto fullPath = layoutPathOf(m_lab, path);
    const bool isInside = fullPath && (fullPath->starts_with(labFolder(m_lab) + "/") || fullPath->starts_with("conf/"));
    if (!isInside || !line["text"].string() || path.starts_with('/') || m_lab.files.size() >= recordingFilesMax)
        return damagedLineError();
    m_lab.files[path] = line["text"].text();
    return {};
}

Status RecordingReader::parseBodyLine(const json::Value& line)
{
    auto body = recording_lines::readBody(line, [this](std::size_t number) { return bodyOf(number); });
    if (*line["body"].number() != static_cast<double>(++m_bodyCount) || !body)
        return damagedLineError();
    m_heldBodyBytes += body->size();
    if (m_bodies.size() >= heldBodiesMax || m_heldBodyBytes > heldBodyBytesMax || body->size() > m_remainingBodyBytes)
        return damagedRecordingError("its responses are too large");
    m_remainingBodyBytes -= body->size();
    m_bodies.emplace(m_bodyCount, std::move(body));
    return {};
}

SharedText RecordingReader::bodyOf(std::size_t number) const
{
    const auto found = m_bodies.find(number);
    return found == m_bodies.end() ? SharedText() : found->second;
}

/// Releases the bodies that `entry` replaces. A line refers only to the latest body of its node and path.
void RecordingReader::releaseSupersededBodies(const RecordedEntry& entry)
{
    if (const auto* response = std::get_if<RecordedApiResponse>(&entry); response && response->body)
        setLatestBody(response->node, response->path, response->body);
    if (const auto* change = std::get_if<ViewChange>(&entry))
        for (const auto& response : change->responses)
            setLatestBody(response.node, response.path, response.body);
}

void RecordingReader::setLatestBody(const std::string& node, const std::string& path, const SharedText& body)
{
    const auto previous = std::exchange(m_latestBodies[{node, path}], body);
    const auto isPrevious = [&](const auto& numbered) { return numbered.second == previous; };
    if (previous && previous != body && std::erase_if(m_bodies, isPrevious) > 0)
        m_heldBodyBytes -= previous->size();
}

/// Returns false for an event whose id is not greater than the previous one. Event lookups rely on that order.
bool RecordingReader::isInOrder(const RecordedEntry& entry)
{
    const auto* recorded = std::get_if<RecordedEvent>(&entry);
    return !recorded || std::exchange(m_lastEvent, recorded->event.id) < recorded->event.id;
}

} // namespace halab::lab
