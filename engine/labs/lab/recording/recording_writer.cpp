#include "lab/recording/recording_writer.h"

#include "lab/recording/lines.h"
#include "lab/recording/redaction.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace halab::lab {

namespace {

/// Recorded values are rounded to the precision that the GUI can show. Message rates are rounded to multiples of 1 /
/// rateSteps (0.5 per second), and peer wait progress to multiples of 1 / waitSteps (0.01).
constexpr double rateSteps = 2, waitSteps = 100;

/// Texts of at least this size are stored as a diff against their previous version. Shorter ones compress just as well
/// in full.
constexpr std::size_t diffBytesMin = 4096;

double quantize(double value, double steps) { return std::round(value * steps) / steps; }

} // namespace

RecordingWriter::RecordingWriter(const RecordedLab& lab)
    : m_start(lab.startedAt)
    , m_isCluster(lab.isCluster)
{
    m_out.append(recording_lines::formatHeader(lab));
    for (const auto& [path, text] : lab.files)
        m_out.append(recording_lines::formatFile(path, text));
}

void RecordingWriter::write(const std::string& lines)
{
    m_out.append(lines);
    m_file.append(m_out.takeOutput());
}

std::size_t RecordingWriter::internBody(const RequestKey& key, const std::string& text)
{
    auto& last = m_lastBodies[key];
    if (last.number == 0 || last.text != text) {
        const bool isLong = std::min(text.size(), last.text.size()) >= diffBytesMin;
        const auto number = ++m_bodyCount;
        write(isLong ? recording_lines::formatBody(number, last.number, computeTextDelta(last.text, text))
                     : recording_lines::formatBody(number, text));
        last = {.text = text, .number = number, .snapshotText = {}};
    }
    return last.number;
}

std::size_t RecordingWriter::internSnapshotBody(const RequestKey& key, const SharedText& text)
{
    auto& last = m_lastBodies[key];
    if (last.snapshotText != text) {
        internBody(key, *text);
        last.snapshotText = text;
    }
    return last.number;
}

void RecordingWriter::add(const Event& event, bool isSecret)
{
    write(recording_lines::formatEvent(event, m_start, isSecret));
}

void RecordingWriter::add(const EvidenceFact& fact)
{
    const auto [known, isNew] = m_lastFacts.try_emplace({fact.kind, fact.argument});
    if (!isNew && known->second == fact.value)
        return;
    known->second = fact.value;
    write(recording_lines::formatFact(fact));
}

void RecordingWriter::add(const std::string& node, const std::string& path, const ApiResponse* sample)
{
    const std::pair current{sample ? sample->requestedAt : zeroTime, sample ? sample->status : 0};
    const auto [known, isNew] = m_lastResponses.try_emplace({node, path}, current);
    if (isNew ? !sample : known->second == current)
        return;
    known->second = current;
    RecordedApiResponse fact{
        .node = node, .path = path, .requestedAt = current.first, .status = current.second, .body = {}};
    std::size_t number = 0;
    if (sample) {
        number = internBody(known->first, sample->text);
        fact.isJson = !sample->json.isNull();
        fact.body = std::make_shared<const std::string>();
    }
    write(recording_lines::formatApiResponse(fact, m_start, number));
}

void RecordingWriter::add(const NodeSpec& node)
{
    std::pair current{node.files, node.arguments};
    auto& known = m_lastNodeConfigs[node.name];
    if (known == current)
        return;
    known = std::move(current);
    write(recording_lines::formatNodeConfig({.node = node.name, .files = node.files, .flags = node.arguments}));
}

void RecordingWriter::add(const RecordedEvaluation& evaluation)
{
    write(recording_lines::formatEvaluation(evaluation, m_start));
}

void RecordingWriter::add(const RunnerCommand& command) { write(recording_lines::formatCommand(command)); }

void RecordingWriter::add(const Snapshot& snapshot)
{
    ViewChange change{
        .at = snapshot.now, .speed = snapshot.speed, .nodes = {}, .removedNodes = {}, .links = {}, .responses = {}};
    std::set<std::string> names;
    for (auto node : snapshot.nodes) {
        names.insert(node.name);
        node.waitFraction = quantize(node.waitFraction, waitSteps);
        const auto [known, isNew] = m_lastNodes.try_emplace(node.name, node);
        if (!isNew && known->second == node)
            continue;
        known->second = node;
        change.nodes.push_back(std::move(node));
    }
    std::erase_if(m_lastNodes, [&](const auto& known) {
        const bool isGone = !names.contains(known.first);
        if (isGone)
            change.removedNodes.push_back(known.first);
        return isGone;
    });
    auto links = snapshot.links;
    for (auto& link : links)
        link.messagesPerSecond = quantize(link.messagesPerSecond, rateSteps);
    if (links != m_lastLinks)
        change.links = m_lastLinks = std::move(links);
    if (snapshot.site != m_lastSite)
        change.site = m_lastSite = snapshot.site;
    for (const auto& response : snapshot.responses) {
        if (m_isCluster && response.path == "/api/notifications")
            continue; // notification URLs and bodies contain the receivers' secrets
        const RequestKey key{response.node, response.path};
        const auto number = internSnapshotBody(key, response.body);
        if (std::exchange(m_snapshotBodyNumbers[key], number) != number)
            change.responses.push_back(response);
    }
    if (change.nodes.empty() && change.removedNodes.empty() && change.links.empty() && change.responses.empty() &&
        !change.site)
        return;
    std::size_t next = 0;
    write(recording_lines::formatViewChange(change, m_start, [&](const SharedText&) {
        const auto& response = change.responses[next++];
        return m_snapshotBodyNumbers.at({response.node, response.path});
    }));
}

void RecordingWriter::addLinkRates(Time at, double speed, const LinkRateFunction& rateOf)
{
    bool hasChanged = false;
    for (auto& link : m_lastLinks) {
        const double rate = quantize(rateOf(link), rateSteps);
        hasChanged = std::exchange(link.messagesPerSecond, rate) != rate || hasChanged;
    }
    if (!hasChanged)
        return;
    const ViewChange change{
        .at = at, .speed = speed, .nodes = {}, .removedNodes = {}, .links = m_lastLinks, .responses = {}};
    write(recording_lines::formatViewChange(change, m_start, {}));
}

Result<std::string> RecordingWriter::serialize(const RecordedResult& result) const
{
    auto bytes = m_file.contents();
    HALAB_TRY(bytes);
    *bytes += m_out.snapshot(recording_lines::formatEnd(result, m_start));
    return redactRecording(*bytes);
}

} // namespace halab::lab
