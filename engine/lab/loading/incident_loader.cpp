#include "lab/loading/incident_loader.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/wiring.h"
#include "lab/loading/incident_edits.h"
#include "lab/loading/loading.h"

#include <algorithm>

namespace halab::lab::loading {

namespace {

constexpr std::size_t incidentCausesMax = 150; // a lab that is passed on has at most 200 files

Status statusOfReading(const Reading& reading)
{
    return reading.complaints.empty() ? Status() : tl::unexpected(reading.asError());
}

std::string scalarOfMember(const yaml::Node& map, const char* key)
{
    const auto* value = map.find(key);
    return value != nullptr ? value->scalar : std::string();
}

void appendActions(std::vector<Action>& list, const std::vector<Action>& more)
{
    list.insert(list.end(), more.begin(), more.end());
}

} // namespace

std::vector<std::string> listCauseIds(const Disk& disk, const std::string& labFolder)
{
    constexpr std::string_view extension = ".yaml";
    std::vector<std::string> ids;
    for (const auto& name : disk.list(labFolder + "/causes"))
        if (name.ends_with(extension) && !name.starts_with('.'))
            ids.push_back(name.substr(0, name.size() - extension.size()));
    std::ranges::sort(ids);
    return ids;
}

IncidentLoader::IncidentLoader(Exercise& exercise, Reading& reading)
    : m_exercise(exercise)
    , m_reading(reading)
{
    m_incident.number = exercise.seed;
}

/// Reads all causes, so that a recording or a bundle contains them, and its numbers select the same ones.
Status IncidentLoader::selectCauseFile(const Disk& disk, LabFiles& files)
{
    const auto ids = listCauseIds(disk, m_exercise.folder);
    if (ids.empty() || ids.size() > incidentCausesMax)
        m_reading.complain(m_section,
            "“incidents” needs 1 to " + std::to_string(incidentCausesMax) +
                " files NAME.yaml in the lab's folder “causes”");
    HALAB_TRY(statusOfReading(m_reading));
    for (const auto& id : ids) {
        const auto source = "causes/" + id + ".yaml", path = m_exercise.folder + '/' + source;
        const auto text = files.read(source);
        if (!text)
            return fail(text.error().kind, path + ' ' + text.error().message);
        auto document = yaml::load(*text, path);
        HALAB_TRY(document);
        m_incident.allCauses.push_back({.id = id, .exercise = scalarOfMember(*document, "exercise")});
        if (selectCause(m_incident.allCauses, m_incident.number).id != id)
            continue;
        m_incident.cause = m_incident.allCauses.back();
        m_cause = std::move(*document);
        m_causeFile = path;
    }
    return {};
}

Result<const yaml::Node*> IncidentLoader::findEntry(const char* key, const char* section) const
{
    const auto& entries = *m_section.find(section);
    if (const auto* entry = entries.find(scalarOfMember(m_cause, key)))
        return entry;
    Reading reading(m_causeFile);
    reading.complain(m_cause.find(key) != nullptr ? *m_cause.find(key) : m_cause,
        "“" + std::string(key) + "” of a cause must be one of: " +
            joined(entries.members, ", ", [](const yaml::Member& entry) { return entry.key.scalar; }));
    return tl::unexpected(reading.asError());
}

Status IncidentLoader::prepare(const Disk& disk, LabFiles& files, yaml::Node& root)
{
    const auto findMember = [&](const char* key) {
        return std::ranges::find(root.members, key, [](const yaml::Member& member) { return member.key.scalar; });
    };
    m_section = std::exchange(findMember("incidents")->value, {});
    MapReader fields(m_section, "“incidents”", m_reading);
    m_names.read(fields, m_incident.number, m_reading);
    fields.required("complaints");
    fields.required("stages");
    fields.optional("oddities");
    fields.integer("hint_cost", m_hintCost, 0, 100);
    fields.finish();
    if (const auto* steps = root.find("steps");
        steps == nullptr || steps->items.size() != 1 || steps->items.front().find("play") == nullptr)
        m_reading.complain(m_section, "a lab with “incidents” needs exactly one step, which has “play”");
    HALAB_TRY(selectCauseFile(disk, files));

    const auto complaint = findEntry("complaint", "complaints");
    HALAB_TRY(complaint);
    m_incident.complaint = scalarOfMember(m_cause, "complaint");
    MapReader(**complaint, "a complaint", m_reading).required("outage");

    const auto names = m_names.withServers(pickForIncident(m_incident.number, "servers", 2) == 1);
    root = m_names.rename(std::move(root));
    m_cause = names.rename(std::move(m_cause));
    auto& step = findMember("steps")->value.items.front().members;
    for (const auto& member : names.rename(**complaint).members) {
        std::erase_if(step, [&](const yaml::Member& own) { return own.key.scalar == member.key.scalar; });
        if (member.key.scalar == "outage")
            m_outage = member.value;
        else
            step.push_back(member);
    }
    for (const auto& [written, shown] : names.replacements()) {
        m_exercise.values[written] = shown;
        m_reading.textNames.insert(written);
    }
    return statusOfReading(m_reading);
}

std::vector<Action> IncidentLoader::readActions(const yaml::Node* list, Reading& reading) const
{
    std::vector<Action> out;
    if (list == nullptr)
        return out;
    if (list->items.empty())
        reading.complain(*list, "this must be a list of actions");
    actions(*list, out, reading);
    checkSetupActions(out, *list, m_exercise, reading);
    return out;
}

void IncidentLoader::plantOddities()
{
    const auto* groups = m_section.find("oddities");
    if (groups == nullptr)
        return;
    for (const auto& [name, group] : groups->members) {
        if (group.items.empty())
            return m_reading.complain(group, "a group of oddities must be a list");
        const auto choice = pickForIncident(m_incident.number, name.scalar, 2 * group.items.size());
        const auto oddity = m_names.withServers(choice % 2 == 1).rename(group.items[choice / 2]);
        MapReader fields(oddity, "an oddity", m_reading);
        applyIncidentEdits(fields, m_exercise.nodes, m_reading);
        appendActions(m_exercise.setup, readActions(fields.optional("setup"), m_reading));
        fields.finish();
    }
}

void IncidentLoader::addHint(MapReader& fields, const char* key)
{
    constexpr std::chrono::minutes offerInterval{4};
    auto& hints = m_exercise.steps.front().hints;
    hints.push_back({.say = {}, .cost = m_hintCost, .after = offerInterval * (std::ssize(hints) + 1)});
    fields.required(key);
    fields.text(key, hints.back().say);
}

/// Rules out each stage before that of the cause, and then names it.
void IncidentLoader::addStageHints(const yaml::Node& causeStage)
{
    for (const auto& member : m_section.find("stages")->members) {
        MapReader fields(member.value, "a stage", m_reading);
        const bool hasCause = &member.value == &causeStage;
        addHint(fields, hasCause ? "here" : "clear");
        fields.optional(hasCause ? "clear" : "here");
        fields.text("prevention", m_incident.prevention);
        fields.finish();
        if (hasCause)
            return;
    }
}

void IncidentLoader::readDebrief(MapReader& cause, Reading& reading)
{
    for (const auto* key : {"title", "text"})
        cause.required(key);
    cause.text("title", m_incident.title);
    cause.text("text", m_incident.explanation);
    cause.string("warning", m_incident.warningExpression);
    cause.text("prevention", m_incident.prevention);
    if (const auto* node = cause.required("proof")) {
        MapReader proof(*node, "“proof”", reading);
        for (const auto& [key, value] :
            {std::pair{"run", &m_incident.proofCommand}, {"prints", &m_incident.proofOutput}})
            if (proof.required(key) != nullptr)
                proof.string(key, *value);
        proof.finish();
    }
}

/// The outage happens before the step, at each press of its button, and in the replay of the debrief.
void IncidentLoader::addOutage(std::vector<Action> causeSetup)
{
    auto& step = m_exercise.steps.front();
    const auto outage = readActions(&m_outage, m_reading);
    appendActions(step.play, outage);
    Fork replay{.title = I18n::tr("Replay the incident"),
        .say = m_incident.title,
        .from = step.id,
        .actions = std::move(causeSetup)};
    appendActions(replay.actions, outage);
    for (const auto& action : replay.actions) // it ends before the recovery, so the cards keep showing the fault
        replay.lasts += action.kind == Action::Kind::Wait ? action.duration : Duration();
    appendActions(m_exercise.setup, replay.actions);
    m_exercise.forks = {std::move(replay)};
}

Status IncidentLoader::plant()
{
    for (auto& node : m_exercise.nodes)
        for (auto& [path, text] : node.files)
            node.originalFiles[path] = text = m_names.rename(text);
    m_incident.plannedLinks = wiringOf(m_exercise);
    std::erase_if(m_incident.plannedLinks, [&](const LinkView& link) { // self-monitoring is not on the way of an alert
        const auto kind = m_exercise.node(link.to)->kind;
        return link.layer == LinkLayer::Scrape && (kind == NodeKind::Prometheus || kind == NodeKind::Alertmanager);
    });
    plantOddities();
    const auto stage = findEntry("stage", "stages");
    HALAB_TRY(stage);
    addStageHints(**stage);

    Reading reading = m_reading;
    reading.complaints = yaml::Complaints(m_causeFile);
    reading.actionTexts.clear();
    MapReader cause(m_cause, "a cause", reading);
    for (const auto* key : {"complaint", "stage", "exercise"})
        cause.optional(key);
    readDebrief(cause, reading);
    addHint(cause, "hint");
    const auto healthyNodes = m_exercise.nodes;
    applyIncidentEdits(cause, m_exercise.nodes, reading);
    addOutage(readActions(cause.optional("setup"), reading));
    const auto repair = cause.optional("repair") != nullptr ? readActions(cause.optional("repair"), reading)
                                                            : makeUndoActions(healthyNodes, m_exercise.nodes);
    if (repair.empty() && reading.complaints.empty())
        reading.complain(m_cause, "a cause needs “edits”, or “setup” and “repair”");
    cause.finish();
    checkActionTexts(m_exercise, reading);

    auto& solution = m_exercise.steps.front().solve;
    solution.insert(solution.begin(), repair.begin(), repair.end());
    m_reading.texts = reading.texts;
    m_exercise.incident = std::make_shared<const Incident>(std::move(m_incident));
    return statusOfReading(reading);
}

} // namespace halab::lab::loading
