#include "lab/loading/incident_loader.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/wiring.h"
#include "exercise/question.h"
#include "lab/loading/incident_edits.h"
#include "lab/loading/loading.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace halab::lab::loading {

namespace {

constexpr std::size_t causeFaultsMax = 3, causeAnswersMax = 4;

Status statusOfReading(const Reading& reading)
{
    return reading.complaints.empty() ? Status() : std::unexpected(reading.asError());
}

Status failInCause(const CauseFile& file, const char* key, const std::string& message)
{
    Reading reading(file.path);
    reading.complain(file.root.find(key) != nullptr ? *file.root.find(key) : file.root, message);
    return statusOfReading(reading);
}

/// Returns the member that yaml::Node::find() returns, for changing it. Adds it if it is missing.
yaml::Node& memberToEdit(yaml::Node& map, const char* key)
{
    const auto* value = map.find(key);
    const auto found = std::ranges::find(map.members, value, [](const yaml::Member& member) { return &member.value; });
    if (found != map.members.end())
        return found->value;
    auto& added = map.members.emplace_back();
    added.key.kind = yaml::Node::Kind::Scalar;
    added.key.scalar = key;
    return added.value;
}

void appendActions(std::vector<Action>& list, const std::vector<Action>& more) { list.append_range(more); }

void readFaultDebrief(MapReader& fields, IncidentFault& fault, Reading& reading)
{
    for (const auto* key : {"title", "text"})
        fields.required(key);
    fields.text("title", fault.title);
    fields.text("text", fault.explanation);
    fields.string("warning", fault.warningExpression);
    fields.text("prevention", fault.prevention);
    if (const auto* node = fields.required("proof")) {
        MapReader proof(*node, "“proof”", reading);
        proof.requiredString("run", fault.proofCommand);
        proof.requiredString("prints", fault.proofOutput);
        proof.string("repaired", fault.repairedOutput);
        proof.finish();
    }
    std::vector<std::string> patterns;
    fields.strings("evidence", patterns);
    for (const auto& pattern : patterns) {
        if (auto regex = Regex::compile(pattern))
            fault.evidence.push_back(std::move(*regex));
        else
            reading.complain(*fields.node().find("evidence"), regex.error().message);
    }
}

} // namespace

IncidentLoader::IncidentLoader(Exercise& exercise, Reading& reading)
    : m_exercise(exercise)
    , m_reading(reading)
{
    m_incident.number = exercise.seed;
}

void IncidentLoader::readSection(const yaml::Node& root)
{
    MapReader fields(m_section, "“incidents”", m_reading);
    m_names.read(fields, m_incident.number, m_reading);
    fields.required("complaints");
    fields.required("stages");
    for (const auto* key : {"oddities", "variants", "questions", "cases"})
        fields.optional(key);
    fields.integer("hint_cost", m_hintCost, 0, 100);
    if (std::vector<std::string> levels; fields.strings("levels", levels))
        m_levelCount = std::max(1, static_cast<int>(levels.size()));
    fields.areShown("levels");
    fields.finish();
    if (const auto* steps = root.find("steps");
        steps == nullptr || steps->items.size() != 1 || steps->items.front().find("play") == nullptr)
        m_reading.complain(m_section, "a lab with “incidents” needs exactly one step, which has “play”");
}

/// Reads all causes, so that a recording or a bundle contains them, and its numbers select the same ones. Parses only
/// as many as it takes to find the one that selectCause() would return.
Status IncidentLoader::selectCauseFile(const Disk& disk, LabFiles& files)
{
    auto ids = listCauseIds(disk, m_exercise.folder);
    if (ids.empty() || ids.size() > CauseFile::countMax)
        m_reading.complain(m_section,
            "“incidents” needs 1 to " + std::to_string(CauseFile::countMax) +
                " files NAME.yaml in the lab's folder “causes”");
    HALAB_TRY(statusOfReading(m_reading));
    std::ranges::sort(ids, std::greater(), [&](const std::string& id) { return rankCause(id, m_incident.number); });
    bool isSelected = false;
    for (const auto& id : ids) {
        if (isSelected && files.read("causes/" + id + ".yaml"))
            continue;
        auto file = CauseFile::read(files, m_exercise.folder, id);
        HALAB_TRY(file);
        isSelected = file->cause.firstNumber <= m_incident.number;
        if (isSelected || id == ids.front())
            m_cause = std::move(*file);
    }
    m_incident.cause = m_cause.cause;
    return {};
}

Status IncidentLoader::readFaultFiles(LabFiles& files)
{
    const auto* list = m_cause.root.find("faults");
    if (list == nullptr) {
        m_faults = {m_cause};
        return {};
    }
    for (const auto& id : list->items) {
        if (list->items.size() > causeFaultsMax || !files.filesRead().contains("causes/" + id.scalar + ".yaml"))
            break;
        auto file = CauseFile::read(files, m_exercise.folder, id.scalar);
        HALAB_TRY(file);
        if (file->root.find("faults") == nullptr)
            m_faults.push_back(std::move(*file));
    }
    if (m_faults.size() > 1 && m_faults.size() == list->items.size())
        return {};
    return failInCause(m_cause, "faults",
        "“faults” must name 2 to " + std::to_string(causeFaultsMax) + " other causes, each with one fault");
}

Result<const yaml::Node*> IncidentLoader::findEntry(const CauseFile& file, const char* key, const char* section) const
{
    static const yaml::Node none;
    const auto& entries = m_section.find(section) != nullptr ? *m_section.find(section) : none;
    if (const auto* entry = entries.find(file.scalar(key)))
        return entry;
    const auto names = joined(entries.members, ", ", [](const yaml::Member& entry) { return entry.key.scalar; });
    return std::unexpected(
        failInCause(file, key, "“" + std::string(key) + "” of a cause must be one of: " + names).error());
}

Status IncidentLoader::readCase()
{
    if (m_cause.cause.caseId.empty())
        return {};
    const auto entry = findEntry(m_cause, "case", "cases");
    HALAB_TRY(entry);
    m_case = **entry;
    MapReader fields(m_case, "a case", m_reading);
    fields.requiredText("title", m_incident.caseTitle);
    fields.requiredText("story", m_incident.story);
    if (std::vector<std::string> names; fields.strings("names", names) && !m_names.useRow(names))
        m_reading.complain(m_case, "“names” of a case must be as long as the rows in “names” of “incidents”");
    fields.optional("edits");
    fields.finish();
    return {};
}

Status IncidentLoader::mergeVariant(yaml::Node& root)
{
    if (m_cause.root.find("variant") == nullptr)
        return {};
    const auto variant = findEntry(m_cause, "variant", "variants");
    HALAB_TRY(variant);
    m_variant = m_causeNames.rename(**variant);
    if (const auto* nodes = m_variant.find("nodes"); nodes != nullptr && root.find("topology") != nullptr)
        std::ranges::copy(
            nodes->members, std::back_inserter(memberToEdit(memberToEdit(root, "topology"), "nodes").members));
    return {};
}

Status IncidentLoader::mergeComplaint(yaml::Node& step)
{
    const auto complaint = findEntry(m_cause, "complaint", "complaints");
    HALAB_TRY(complaint);
    m_incident.complaint = m_cause.scalar("complaint");
    MapReader fields(**complaint, "a complaint", m_reading);
    fields.required("outage");
    std::string name;
    fields.text("name", name);
    for (const auto& member : m_causeNames.rename(**complaint).members) {
        std::erase_if(step.members, [&](const yaml::Member& own) { return own.key.scalar == member.key.scalar; });
        if (member.key.scalar == "outage")
            m_outage = member.value;
        else if (member.key.scalar != "name")
            step.members.push_back(member);
    }
    return {};
}

/// Adds the questions that the cause answers to the checks of the step.
void IncidentLoader::mergeQuestions(yaml::Node& step)
{
    const auto* questions = m_section.find("questions");
    const auto* answers = m_cause.root.find("answers");
    if (questions == nullptr || step.find("checks") == nullptr)
        return;
    const auto hasEvidence = [](const CauseFile& fault) { return fault.root.find("evidence") != nullptr; };
    const auto isAnswered = [&](const std::string& id) {
        return (answers != nullptr && answers->find(id) != nullptr) ||
            (id == Incident::evidenceQuestion && std::ranges::all_of(m_faults, hasEvidence));
    };
    for (const auto& check : questions->items)
        if (const auto* id = check.find("id"); id != nullptr && isAnswered(id->scalar))
            memberToEdit(step, "checks").items.push_back(m_names.rename(check));
}

Status IncidentLoader::prepare(const Disk& disk, LabFiles& files, yaml::Node& root)
{
    m_section = std::exchange(memberToEdit(root, "incidents"), {});
    readSection(root);
    HALAB_TRY(selectCauseFile(disk, files));
    HALAB_TRY(readFaultFiles(files));
    HALAB_TRY(readCase());
    m_causeNames = m_names.withServers(pickForIncident(m_incident.number, "servers", 2) == 1);
    root = m_names.rename(std::move(root));
    HALAB_TRY(mergeVariant(root));
    auto& step = memberToEdit(root, "steps").items.front();
    HALAB_TRY(mergeComplaint(step));
    mergeQuestions(step);
    for (const auto& [written, shown] : m_causeNames.replacements()) {
        m_exercise.values[written] = shown;
        m_reading.textNames.insert(written);
    }
    return statusOfReading(m_reading);
}

Status IncidentLoader::readCauseFile(const CauseFile& file, const std::function<void(MapReader&, Reading&)>& read)
{
    Reading reading = m_reading;
    reading.complaints = yaml::Complaints(file.path);
    reading.actionTexts.clear();
    const auto root = m_causeNames.rename(file.root);
    MapReader fields(root, "a cause", reading);
    readSelection(fields);
    read(fields, reading);
    fields.finish();
    checkActionTexts(m_exercise, reading);
    m_reading.texts = reading.texts;
    return statusOfReading(reading);
}

/// Validates the keys that prepare() and the IncidentCatalog have used.
void IncidentLoader::readSelection(MapReader& fields) const
{
    for (const auto* key : {"case", "complaint", "variant", "exercise", "faults", "answers"})
        fields.optional(key);
    int number = 0;
    fields.integer("level", number, 1, m_levelCount);
    fields.integer("first_number", number, 1, std::numeric_limits<int>::max());
    std::string name;
    fields.text("name", name);
}

void IncidentLoader::readAnswers(MapReader& fields, Reading& reading)
{
    const auto* node = fields.optional("answers");
    if (node == nullptr)
        return;
    MapReader answers(*node, "“answers”", reading);
    if (node->members.size() > causeAnswersMax)
        return reading.complain(*node, "a cause can answer at most " + std::to_string(causeAnswersMax) + " questions");
    for (const auto& [id, value] : node->members) {
        const auto* question = m_exercise.question(id.scalar);
        if (question == nullptr)
            return reading.complain(id, "“questions” in lab.yaml has no question “" + id.scalar + "”");
        Incident::Answer answer{.question = id.scalar, .choices = {}};
        answers.strings(id.scalar, answer.choices);
        const auto isChoice = [&](const std::string& choice) {
            return std::ranges::contains(question->choices, choice);
        };
        if (answer.choices.empty() || !std::ranges::all_of(answer.choices, isChoice))
            return reading.complain(
                value, "the answer to “" + id.scalar + "” must be among: " + joined(question->choices));
        m_incident.answers.push_back(std::move(answer));
    }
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

void IncidentLoader::readChange(MapReader& fields)
{
    if (std::string change; fields.text("change", change) && m_faults.size() > 1)
        m_incident.recentChanges.push_back(std::move(change));
}

/// Builds the healthy system of this incident, whose links the picture shows.
void IncidentLoader::plantVariant()
{
    for (auto& node : m_exercise.nodes)
        for (auto& [path, text] : node.files)
            node.originalFiles[path] = text = m_names.rename(text);
    if (m_cause.root.find("variant") != nullptr) {
        MapReader fields(m_variant, "a variant", m_reading);
        fields.optional("nodes");
        applyIncidentEdits(fields, m_exercise.nodes, m_reading);
        fields.finish();
    }
    if (!m_cause.cause.caseId.empty()) {
        MapReader fields(m_case, "a case", m_reading);
        applyIncidentEdits(fields, m_exercise.nodes, m_reading);
    }
    m_incident.plannedLinks = wiringOf(m_exercise);
    std::erase_if(m_incident.plannedLinks, [&](const LinkView& link) { // self-monitoring is not on the way of an alert
        const auto* target = m_exercise.node(link.to);
        return link.layer == LinkLayer::Scrape && target != nullptr &&
            (target->kind == NodeKind::Prometheus || target->kind == NodeKind::Alertmanager);
    });
}

void IncidentLoader::plantOddities()
{
    const auto* groups = m_section.find("oddities");
    if (groups == nullptr)
        return;
    for (const auto& [name, group] : groups->members) {
        if (group.items.empty())
            return m_reading.complain(group, "a group of oddities must be a list");
        for (const auto& other : group.items) // each needs a translation, whichever this incident has
            if (other.find("change") != nullptr)
                MapReader(other, "an oddity", m_reading).areShown("change");
        const auto choice = pickForIncident(m_incident.number, name.scalar, 2 * group.items.size());
        const auto oddity = m_names.withServers(choice % 2 == 1).rename(group.items[choice / 2]);
        MapReader fields(oddity, "an oddity", m_reading);
        applyIncidentEdits(fields, m_exercise.nodes, m_reading);
        appendActions(m_exercise.setup, readActions(fields.optional("setup"), m_reading));
        readChange(fields);
        fields.finish();
    }
}

void IncidentLoader::addHint(MapReader& fields, const char* key)
{
    constexpr std::chrono::minutes offerInterval{4};
    Hint hint{.say = {}, .cost = m_hintCost};
    auto& hints = m_exercise.steps.front().hints;
    hint.after = offerInterval * (std::ssize(hints) + 1);
    if (fields.text(key, hint.say) && !std::ranges::contains(hints, hint.say, &Hint::say))
        hints.push_back(std::move(hint));
}

/// Names the stage of a fault. Before that, rules out each earlier stage that has a text for it, unless another fault
/// could be there.
void IncidentLoader::addStageHints(const yaml::Node& causeStage, IncidentFault& fault)
{
    for (const auto& member : m_section.find("stages")->members) {
        MapReader fields(member.value, "a stage", m_reading);
        const bool hasCause = &member.value == &causeStage;
        fields.required("here");
        fields.optional("clear");
        if (hasCause || m_faults.size() == 1)
            addHint(fields, hasCause ? "here" : "clear");
        fields.text("prevention", fault.prevention);
        fields.finish();
        if (hasCause)
            return;
    }
}

Status IncidentLoader::plantFault(const CauseFile& file, std::vector<Action>& setup)
{
    const auto stage = findEntry(file, "stage", "stages");
    HALAB_TRY(stage);
    auto& fault = m_incident.faults.emplace_back();
    addStageHints(**stage, fault);
    return readCauseFile(file, [&](MapReader& fields, Reading& reading) {
        fields.optional("stage");
        readFaultDebrief(fields, fault, reading);
        readChange(fields);
        fields.required("hint");
        addHint(fields, "hint");
        const auto nodesBefore = m_exercise.nodes;
        applyIncidentEdits(fields, m_exercise.nodes, reading);
        appendActions(setup, readActions(fields.optional("setup"), reading));
        const auto repair = fields.optional("repair") != nullptr ? readActions(fields.optional("repair"), reading)
                                                                 : makeUndoActions(nodesBefore, m_exercise.nodes);
        if (repair.empty() && reading.complaints.empty())
            reading.complain(fields.node(), "a cause needs “edits”, or “setup” and “repair”");
        // An undo restores whole files, so the last fault is undone first.
        m_incident.repair.insert(m_incident.repair.begin(), repair.begin(), repair.end());
        if (m_faults.size() == 1)
            readAnswers(fields, reading);
    });
}

/// The outage happens before the step, at each press of its button, and in the replay of the debrief. Only a try has
/// checks that it can wait for.
void IncidentLoader::addOutage(std::vector<Action> causeSetup)
{
    auto& step = m_exercise.steps.front();
    actions(m_outage, step.play, m_reading);
    std::erase_if(m_outage.items, [](const yaml::Node& action) { return action.find("run_until") != nullptr; });
    const auto outage = readActions(&m_outage, m_reading);
    Fork replay{.title = I18n::tr("Replay the incident"),
        .say = m_incident.faults.front().title,
        .from = step.id,
        .actions = std::move(causeSetup)};
    appendActions(replay.actions, outage);
    for (const auto& action : replay.actions) // it ends before the recovery, so the cards keep showing the fault
        replay.lasts += action.kind == Action::Kind::Wait ? action.duration : Duration();
    appendActions(m_exercise.setup, replay.actions);
    m_exercise.forks = {std::move(replay)};
}

void IncidentLoader::addSolution()
{
    auto solution = m_incident.repair;
    auto answers = m_incident.answers;
    if (const auto* question = m_exercise.question(Incident::evidenceQuestion); question && question->asksForLine)
        answers.push_back({.question = question->id, .choices = {m_incident.faults.front().proofOutput}});
    for (const auto& [question, choices] : answers) {
        auto& answer = solution.emplace_back();
        answer.kind = Action::Kind::Answer;
        answer.keyword = "answer";
        answer.id = question;
        answer.value = choices.front();
    }
    appendActions(solution, m_exercise.steps.front().solve);
    m_exercise.steps.front().solve = std::move(solution);
}

Status IncidentLoader::plant()
{
    plantVariant();
    plantOddities();
    std::vector<Action> setup;
    for (const auto& file : m_faults)
        HALAB_TRY(plantFault(file, setup));
    if (m_faults.size() > 1)
        HALAB_TRY(
            readCauseFile(m_cause, [this](MapReader& fields, Reading& reading) { readAnswers(fields, reading); }));
    addOutage(std::move(setup));
    addSolution();
    std::ranges::sort(m_incident.recentChanges, {}, [&](const std::string& change) {
        return pickForIncident(m_incident.number, change, std::numeric_limits<std::uint32_t>::max());
    });
    m_incident.initialNodes = m_exercise.nodes;
    m_exercise.incident = std::make_shared<const Incident>(std::move(m_incident));
    return {};
}

} // namespace halab::lab::loading
