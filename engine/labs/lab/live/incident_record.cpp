#include "lab/live/incident_record.h"

#include "base/json.h"
#include "base/text.h"
#include "cluster/nodes/fleet.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/runner/runner.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::lab {

namespace {

constexpr Duration recordRequestTimeout = std::chrono::milliseconds{500};
/// The lines are captured again while the student only looks, because a timeout shows only some time after the outage.
constexpr std::array captureDelays{std::chrono::seconds{0}, std::chrono::seconds{15}, std::chrono::seconds{45}};

} // namespace

IncidentRecord::IncidentRecord(Session& session, const Fleet& fleet, Host& student)
    : m_session(session)
    , m_fleet(fleet)
    , m_student(student)
{
}

void IncidentRecord::onEvent(const Event& event)
{
    if (!m_isTimelineFinished)
        m_timeline->onEvent(event);
    const auto* node = m_session.exercise().node(event.node);
    if (field::actor(event) == "student" && (node == nullptr || node->kind != NodeKind::Target))
        m_hasChanged = true;
    if (event.kind == kind::labReady)
        scheduleCapture();
}

void IncidentRecord::scheduleCapture()
{
    if (m_captureCount == captureDelays.size())
        return;
    m_timer = m_student.clock().after(captureDelays.at(m_captureCount++), [this] {
        if (m_hasChanged && m_completeLines)
            return;
        m_lines.clear();
        addSettings();
        addLogs();
        addResponses(0);
    });
}

std::shared_ptr<const StepTimelineBuilder> IncidentRecord::finishTimeline()
{
    m_isTimelineFinished = true;
    return m_timeline;
}

void IncidentRecord::addSettings()
{
    for (const auto& node : m_session.exercise().nodes) {
        for (const auto& [path, text] : node.files) {
            int number = 0;
            for (const auto& line : splitAt(text, '\n'))
                addLine(node.name, path.substr(path.rfind('/') + 1) + ':' + std::to_string(++number), line);
        }
        for (const auto& flag : node.arguments)
            addLine(node.name, "flag", flag);
    }
    for (const auto& silence : m_session.runner().evidence().events().of(kind::silenceCreated))
        addLine(silence.node, "silence", field::matchers(silence) + ' ' + field::comment(silence));
}

void IncidentRecord::addLogs()
{
    std::set<std::pair<std::string, std::string>> added;
    for (const auto& event : m_session.runner().evidence().events().of(kind::log))
        if (const auto text = event.fieldText("level") + ' ' + formatLogMessage(event);
            added.emplace(event.node, text).second)
            addLine(event.node, "log", text);
}

void IncidentRecord::addResponses(std::size_t slotIndex)
{
    if (slotIndex == m_fleet.slots().size()) {
        if (!m_hasChanged || !m_completeLines)
            m_completeLines = std::make_shared<const std::vector<std::string>>(std::move(m_lines));
        return scheduleCapture();
    }
    const auto& slot = m_fleet.slots()[slotIndex];
    const auto& node = slot.spec->name;
    const bool isPrometheus = slot.spec->kind == NodeKind::Prometheus;
    if ((!isPrometheus && slot.spec->kind != NodeKind::Alertmanager) || slot.state == NodeState::Starting)
        return addResponses(slotIndex + 1);
    fetch(node, "/metrics", [=, this](const std::string& metrics) {
        for (const auto& line : splitAt(metrics, '\n'))
            if (!line.starts_with('#'))
                addLine(node, "metrics", line);
        if (!isPrometheus)
            return addResponses(slotIndex + 1);
        fetch(node, "/api/v1/rules", [=, this](const std::string& rules) {
            addLoadedRules(node, rules);
            addResponses(slotIndex + 1);
        });
    });
}

void IncidentRecord::addLoadedRules(const std::string& node, const std::string& response)
{
    const auto root = json::parse(response).value_or(json::Value());
    const auto& groups = root["data"]["groups"];
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const auto& rules = groups.at(i)["rules"];
        for (std::size_t j = 0; j < rules.size(); ++j)
            addLine(node, "rules",
                rules.at(j)["name"].text() + ": " + rules.at(j)["query"].text() +
                    " health=" + rules.at(j)["health"].text());
    }
}

void IncidentRecord::fetch(
    const std::string& node, const char* path, const std::function<void(const std::string&)>& use)
{
    http::Request request;
    request.path = path;
    m_session.request(node, std::move(request), recordRequestTimeout,
        [use](const Result<http::Response>& response) { use(response ? response->body : "(no response)"); });
}

void IncidentRecord::addLine(const std::string& node, const std::string& source, std::string_view text)
{
    std::string line(trimSpace(text));
    std::ranges::replace_if(
        line, [](char character) { return character == '\n' || character == '\t'; }, ' ');
    if (!line.empty())
        m_lines.push_back(node + ' ' + source + ": " + line);
}

} // namespace halab::lab
