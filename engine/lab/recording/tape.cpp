#include "lab/recording/tape.h"

#include "lab/recording/lines.h"
#include "lab/recording/redaction.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace halab::lab {

namespace tape_detail {

/// Rounding steps per unit, matching what the GUI can show: message rates to 0.5 per second, and peer wait progress to
/// 0.01.
constexpr double rateSteps = 2, waitSteps = 100;

/// Texts of at least this size are stored as a diff against their previous version. Shorter ones compress just as well
/// in full.
constexpr std::size_t longFrom = 4096;

double rounded(double value, double steps) { return std::round(value * steps) / steps; }

} // namespace tape_detail

Tape::Tape(const RecordedLab& lab)
    : m_start(lab.startedAt)
    , m_isCluster(lab.isCluster)
{
    m_out.append(recording_lines::head(lab));
    for (const auto& [path, text] : lab.files)
        m_out.append(recording_lines::file(path, text));
}

void Tape::write(const std::string& lines)
{
    if (m_isFull)
        return;
    m_out.append(lines);
    m_memory += lines.size() + sizeof(RecordedEntry);
    m_isFull = m_out.bytes() > bytesMax || m_memory > memoryMax;
}

std::size_t Tape::numberOf(const Asked& asked, const std::string& text)
{
    auto& last = m_lastBodies[asked];
    if (last.number == 0 || last.text != text) {
        const bool isLong = std::min(text.size(), last.text.size()) >= tape_detail::longFrom;
        const auto number = ++m_bodies;
        m_memory += text.size();
        write(isLong ? recording_lines::body(number, last.number, changeOf(last.text, text))
                     : recording_lines::body(number, text));
        last = {.text = text, .number = number};
    }
    return last.number;
}

void Tape::add(const Event& event, bool isSecret)
{
    if (!m_isFull)
        m_fullAt = event.at;
    write(recording_lines::event(event, m_start, isSecret));
}

void Tape::add(const Fact& fact)
{
    const auto [known, isNew] = m_facts.try_emplace({fact.of, fact.about});
    if (!isNew && known->second == fact.is)
        return;
    known->second = fact.is;
    write(recording_lines::fact(fact));
}

void Tape::add(const std::string& node, const std::string& path, const Sample* sample)
{
    const std::pair now{sample ? sample->askedAt : zeroTime, sample ? sample->status : 0};
    const auto [known, isNew] = m_samples.try_emplace({node, path}, now);
    if (isNew ? !sample : known->second == now)
        return;
    known->second = now;
    FactOfApi fact{.node = node, .path = path, .askedAt = now.first, .status = now.second, .body = {}};
    std::size_t number = 0;
    if (sample) {
        number = numberOf(known->first, sample->text);
        fact.isJson = !sample->json.isNull();
        fact.body = std::make_shared<const std::string>();
    }
    write(recording_lines::factOfApi(fact, m_start, number));
}

void Tape::add(const NodeSpec& node)
{
    std::pair now{node.files, node.arguments};
    auto& known = m_given[node.name];
    if (known == now)
        return;
    known = std::move(now);
    write(recording_lines::factOfNode({.node = node.name, .files = node.files, .flags = node.arguments}));
}

void Tape::add(const Look& look) { write(recording_lines::look(look, m_start)); }

void Tape::add(const Order& order) { write(recording_lines::order(order)); }

void Tape::add(const Snapshot& picture)
{
    namespace detail = tape_detail;
    ViewChange change{.at = picture.now, .speed = picture.speed, .nodes = {}, .gone = {}, .links = {}, .answers = {}};
    std::set<std::string> names;
    for (auto node : picture.nodes) {
        names.insert(node.name);
        node.waitFraction = detail::rounded(node.waitFraction, detail::waitSteps);
        const auto [known, isNew] = m_nodes.try_emplace(node.name, node);
        if (!isNew && known->second == node)
            continue;
        known->second = node;
        change.nodes.push_back(std::move(node));
    }
    std::erase_if(m_nodes, [&](const auto& known) {
        const bool isGone = !names.contains(known.first);
        if (isGone)
            change.gone.push_back(known.first);
        return isGone;
    });
    auto links = picture.links;
    for (auto& link : links)
        link.perSecond = detail::rounded(link.perSecond, detail::rateSteps);
    if (links != m_links)
        change.links = m_links = std::move(links);
    if (picture.site != m_site)
        change.site = m_site = picture.site;
    for (const auto& answer : picture.answers) {
        if (m_isCluster && answer.path == "/api/notifications")
            continue; // notification URLs and bodies contain the receivers' secrets
        const Asked asked{answer.node, answer.path};
        const auto number = numberOf(asked, *answer.body);
        if (std::exchange(m_answers[asked], number) != number)
            change.answers.push_back(answer);
    }
    if (change.nodes.empty() && change.gone.empty() && change.links.empty() && change.answers.empty() && !change.site)
        return;
    std::size_t next = 0;
    write(recording_lines::view(change, m_start, [&](const SharedText&) {
        const auto& answer = change.answers[next++];
        return m_answers.at({answer.node, answer.path});
    }));
}

Result<std::string> Tape::whole(RecordedResult result) const
{
    result.isCut = m_isFull;
    if (m_isFull)
        result.at = m_fullAt;
    return redactRecording(m_out.whole(recording_lines::end(result, m_start)));
}

} // namespace halab::lab
