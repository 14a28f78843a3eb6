#include "lab/loading/loader.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/kinds.h"
#include "exercise/lab_files.h"
#include "lab/loading/default_timing.h"
#include "lab/loading/incident_catalog.h"
#include "lab/loading/incident_loader.h"
#include "lab/loading/loading.h"
#include "lab/loading/summary_cache.h"
#include "lab/loading/lab_parts.h"

#include <algorithm>
#include <set>
#include <string_view>

namespace halab::lab {

namespace loader_detail {

bool isIdentifier(const std::string& text)
{
    return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
    });
}

/// With steps; without them it is a cluster to play with.
bool isExercise(const yaml::Node& root) { return root.find("steps") != nullptr; }

int formatVersion(MapReader& fields, Reading& reading)
{
    int version = 0;
    if (fields.required("halab") && fields.integer("halab", version, 0, 1000) && (version < 1 || version > 5))
        reading.complain(fields.node(),
            "format version " + std::to_string(version) + " is not supported; this HA Lab reads versions 1 to 5");
    return version;
}

/// Version 1 of the format has another default for this flag of Alertmanager. Its nodes get that value as a flag, so
/// they run as they always did, and show and save it. Nothing else has to know the version.
void keepDefault(const std::string& flag, const std::string& value, Exercise& out)
{
    for (auto& node : out.nodes) {
        const bool isGiven = withFlags(node.arguments, {{flag, {}}}) != node.arguments;
        if (node.kind != NodeKind::Alertmanager || isGiven)
            continue;
        node.arguments.push_back(formatFlagArgument(flag, value));
        node.originalArguments.push_back(node.arguments.back());
    }
    const auto replaceRemovals = [&](std::vector<Action>& actions) {
        for (auto& action : actions) {
            if (const auto set = action.command.flags.find(flag);
                set != action.command.flags.end() && set->second.empty())
                set->second = {value};
        }
    };
    replaceRemovals(out.setup);
    for (auto& step : out.steps) {
        replaceRemovals(step.solve);
        replaceRemovals(step.play);
        if (step.slider)
            replaceRemovals(step.slider->fork.actions);
    }
    for (auto& fork : out.forks)
        replaceRemovals(fork.actions);
}

void head(MapReader& fields, Exercise& out, Reading& reading)
{
    if (fields.requiredString("id", out.id) && !isIdentifier(out.id))
        reading.complain(*fields.optional("id"), "an id can contain only lowercase letters, digits and dashes");
    fields.requiredText("title", out.title);
    fields.choice("locale", out.locale, {"en"});
    fields.choice("level", out.level, {"beginner", "intermediate", "advanced"});
    fields.integer("minutes", out.minutes, 1, 600);
    fields.strings("objectives", out.objectives);
    fields.areShown("objectives");
    if (isExercise(fields.node()))
        fields.required("runtimes");
    if (!fields.strings("runtimes", out.runtimes))
        out.runtimes = {"loopback", "simulated"};
    for (const auto& runtime : out.runtimes) {
        if (runtime != "loopback" && runtime != "simulated" && runtime != "binaries")
            reading.complain(*fields.optional("runtimes"),
                "unknown runtime “" + runtime + "”; it must be loopback, simulated or binaries");
    }
    int seed = 1;
    if (fields.integer("seed", seed, 1, 2'000'000'000))
        out.seed = static_cast<std::uint64_t>(seed);
}

/// The last variable's value is to stand where that of another one stands in its pool.
void picksLike(const std::string& name, const yaml::Node& where, Exercise& out, Reading& reading)
{
    auto& variable = out.variables.back();
    const auto other = reading.pools.find(name);
    if (other == reading.pools.end())
        reading.complain(where, "“pick” must be index, seed, or the name of a variable above, not “" + name + "”");
    else if (other->second.size() != variable.pool.size())
        reading.complain(where, "the pools of “" + variable.name + "” and “" + name + "” must have the same length");
    else
        variable.like = name;
}

void variables(MapReader& fields, Exercise& out, Reading& reading)
{
    const auto* node = fields.optional("variables");
    if (!node)
        return;
    for (const auto& [name, value] : node->members) {
        MapReader inner(value, "the variable “" + name.scalar + "”", reading);
        auto& variable = out.variables.emplace_back();
        variable.name = name.scalar;
        inner.requiredStrings("pool", variable.pool);
        inner.areShown("pool");
        std::string pick = "index";
        inner.string("pick", pick);
        variable.bySeed = pick == "seed";
        if (!variable.bySeed && pick != "index")
            picksLike(pick, *inner.optional("pick"), out, reading);
        inner.finish();
        if (variable.pool.empty())
            reading.complain(value, "the pool of a variable cannot be empty");
        reading.pools[variable.name] = variable.pool;
    }
}

void readCard(const yaml::Node& node, Exercise& out, Reading& reading)
{
    MapReader fields(node, "the card", reading);
    fields.requiredText("say", out.card.sentence);
    fields.text("about", out.card.description);
    const auto* runs = fields.required("runs");
    fields.finish();
    if (runs == nullptr)
        return;
    if (runs->items.empty() || runs->items.size() > CardSpec::runsMax)
        reading.complain(*runs, "“runs” must be a list of 1 to 3 entries {step, title}");
    for (const auto& item : runs->items) {
        MapReader entry(item, "a run of the card", reading);
        auto& run = out.card.runs.emplace_back();
        entry.requiredText("title", run.title);
        if (entry.requiredString("step", run.step) && !std::ranges::contains(out.steps, run.step, &Step::id))
            reading.complain(item, "there is no step “" + run.step + "”");
        entry.finish();
    }
}

void ending(MapReader& fields, Exercise& out, Reading& reading)
{
    if (const auto* finish = fields.optional("finish")) {
        MapReader inner(*finish, "“finish”", reading);
        inner.text("text", out.finishText);
        if (const auto* card = inner.optional("card"))
            readCard(*card, out, reading);
        if (const auto* list = inner.optional("forks"))
            loading::forks(*list, out, reading);
        inner.finish();
    }
    if (const auto* grading = fields.optional("grading")) {
        MapReader inner(*grading, "“grading”", reading);
        inner.integer("pass", out.passPoints, 1, 100);
        inner.finish();
    }
}

void body(const yaml::Node& root, MapReader& fields, LabFiles& files, Exercise& out, Reading& reading)
{
    variables(fields, out, reading);
    for (const auto* name : {"elapsed", "from", "count", "stopped", "survivor", "sender", "not-sender", "first",
             "second", "apart", "holder", "elected", "result", "attempt_suffix"})
        reading.textNames.emplace(name);
    for (const auto& variable : out.variables)
        reading.textNames.insert(variable.name);
    fields.optional("like");
    fields.strings("expect", out.expected);
    fields.required("topology");
    loading::topology(root, files, out, reading);
    for (const auto& node : out.nodes)
        reading.textNames.insert(node.name);
    if (const auto* setup = fields.optional("setup"))
        loading::actions(*setup, out.setup, reading);
    const bool isExercise = loader_detail::isExercise(root);
    if (const auto* ready = isExercise ? fields.required("ready") : fields.optional("ready"))
        loading::checks(*ready, "a ready check", out.ready, reading);
    if (const auto* invariants = fields.optional("invariants"))
        loading::checks(*invariants, "an invariant", out.invariants, reading);
    if (const auto* narration = fields.optional("narration"))
        loading::narration(*narration, out.narration, reading);
    if (const auto* steps = fields.optional("steps"))
        loading::steps(*steps, out.steps, reading);
    out.picture = loading::picture(fields, reading).value_or(TopologyDisplayOptions{});
    loading::readReveal(fields, out, reading);
    loading::readLabDemo(fields, out, reading);
    ending(fields, out, reading);
    if (reading.complaints.empty())
        loading::validateStoryboards(root, out, reading);
    const auto isSilence = [](const Action& one) { return one.kind == Action::Kind::SilenceCreate; };
    if (!isExercise && !std::all_of(out.setup.begin(), out.setup.end(), isSilence))
        reading.complain(*root.find("setup"),
            "a lab without “steps” is a cluster of your own, whose “setup” can only contain “silence.create”");
    for (const auto* key : {"finish", "grading", "picture", "reveal"}) {
        if (const auto* one = isExercise ? nullptr : root.find(key))
            reading.complain(
                *one, "“" + std::string(key) + "” needs “steps”; a lab without steps is a cluster of your own");
    }
}

Status chooseTiming(MapReader& fields, const std::string& wanted, Exercise& out, Reading& reading)
{
    out.timing = wanted;
    const bool isExercise = loader_detail::isExercise(fields.node());
    if (const auto* node = isExercise ? fields.required("timings") : fields.optional("timings"))
        loading::timings(*node, out, reading);
    else if (!isExercise)
        out.timings = {std::string(timingOfFiles)};
    reading.timings = out.timings;
    if (out.timings.empty())
        return {};
    if (wanted.empty())
        out.timing = out.timings.front();
    if (std::find(out.timings.begin(), out.timings.end(), out.timing) == out.timings.end())
        return fail(
            ErrorKind::NotFound, "the lab has no timing “" + wanted + "”; its timings are: " + joined(out.timings));
    reading.timing = out.timing;
    for (const auto& [name, value] : out.values)
        reading.textNames.insert(name);
    return {};
}

/// What a student reads, without what would give an answer away. Who reads a translation finds the original, too.
std::string textsOf(const Exercise& exercise)
{
    std::string out;
    const auto add = [&](const std::string& text) {
        out += text + "\n";
        if (const auto& shown = exercise.shown(text); &shown != &text)
            out += shown + "\n";
    };
    for (const auto& step : exercise.steps) {
        add(step.title);
        add(step.text);
        out += step.production + "\n";
        for (const auto& check : step.checks)
            add(check.title);
    }
    add(exercise.finishText);
    return out;
}

/// Each of the nodes' flags and files once: most nodes share theirs.
std::string configurationOf(const Exercise& exercise)
{
    std::set<std::string_view> texts;
    for (const auto& node : exercise.nodes) {
        texts.insert(node.arguments.begin(), node.arguments.end());
        for (const auto& [path, text] : node.files)
            texts.insert(text);
    }
    std::string out;
    for (const auto text : texts)
        out.append(text).append("\n");
    return out;
}

/// A receiver that a Prometheus names and no Alertmanager does stands for an app.
NodeKind kindToCount(const NodeSpec& node, const Exercise& exercise)
{
    const auto isNamedBy = [&](NodeKind kind) {
        return std::ranges::any_of(exercise.nodes, [&](const NodeSpec& other) {
            return other.kind == kind && std::ranges::any_of(other.files, [&](const auto& file) {
                return file.second.find(node.name + ":") != std::string::npos;
            });
        });
    };
    const bool isApp =
        node.kind == NodeKind::Receiver && isNamedBy(NodeKind::Prometheus) && !isNamedBy(NodeKind::Alertmanager);
    return isApp ? NodeKind::Target : node.kind;
}

} // namespace loader_detail

Result<Exercise> loadExercise(
    const Disk& disk, const std::string& folder, const std::string& timing, std::uint64_t incidentNumber, LabPart part)
{
    Exercise out;
    out.folder = folder;
    out.file = folder + "/lab.yaml";
    LabFiles files(disk, folder);
    auto text = files.readExercise();
    HALAB_TRY(text);
    out.text = std::move(*text);
    const bool isReview = part == LabPart::Review;
    const auto reviewSeed = std::max<std::uint64_t>(1, incidentNumber);
    auto root = yaml::load(isReview ? loading::renameServers(out.text, reviewSeed) : out.text, out.file);
    HALAB_TRY(root);
    Reading reading(out.file);
    MapReader fields(*root, "the exercise", reading);
    const int version = loader_detail::formatVersion(fields, reading);
    loader_detail::head(fields, out, reading);
    HALAB_TRY(loader_detail::chooseTiming(fields, timing, out, reading));
    std::optional<loading::IncidentLoader> incident;
    if (fields.optional("incidents")) {
        out.seed = incidentNumber != 0 ? incidentNumber : out.seed;
        HALAB_TRY(incident.emplace(out, reading).prepare(disk, files, *root));
    }
    loader_detail::body(*root, fields, files, out, reading);
    fields.finish();
    if (isReview) {
        out.seed = reviewSeed;
        loading::renameServersInFiles(out);
    }
    out.eventKinds = std::move(reading.eventKinds);
    for (std::size_t i = 0; i < out.steps.size() && reading.complaints.empty(); ++i) {
        if (auto& slider = out.steps[i].slider)
            loading::settleSlider(*root->find("steps")->items[i].find("slider"), *slider, out, reading);
    }
    if (!out.nodes.empty() || reading.complaints.empty())
        loading::checkReferences(*root, out, reading);
    if (incident && reading.complaints.empty())
        HALAB_TRY(incident->plant());
    loading::checkActionTexts(out, reading);
    out.texts = std::move(reading.texts);
    if (!reading.complaints.empty())
        return std::unexpected(reading.asError());
    if (version == 1) {
        loader_detail::keepDefault("cluster.thorough-gossip", "true", out);
        loader_detail::keepDefault("data.snapshots-only", "false", out);
    }
    out.material = files.filesRead();
    HALAB_TRY(loading::selectPart(part, out));
    return out;
}

std::vector<Result<Exercise>> loadEachCause(const Disk& disk, const std::string& folder, const std::string& timing)
{
    std::vector<Result<Exercise>> out{loadExercise(disk, folder, timing)};
    const auto first = out.front() ? out.front()->incident : nullptr;
    if (!first)
        return out;
    const auto catalog = loadIncidentCatalog(disk, folder);
    if (!catalog)
        return {std::unexpected(catalog.error())};
    for (const auto& cause : catalog->causes)
        if (cause.id != first->cause.id)
            out.push_back(loadExercise(disk, folder, timing, findIncidentNumber(catalog->causes, cause.id)));
    return out;
}

void translate(const Disk& disk, const std::string& language, Exercise& exercise)
{
    auto translation = loadTranslation(disk, exercise.file, language);
    if (translation)
        exercise.translation = std::move(*translation);
    else
        exercise.translationFault = translation.error().toString();
    if (exercise.part != LabPart::Review || !exercise.translation)
        return;
    auto renamed = std::make_shared<LabTranslation>(*exercise.translation);
    for (const auto* pair : exercise.translation->pairs())
        renamed->add({.source = loading::renameServers(pair->source, exercise.seed),
            .text = loading::renameServers(pair->text, exercise.seed)});
    exercise.translation = std::move(renamed);
}

Result<std::vector<NodeSpec>> loadNodes(const Disk& disk, const std::string& folder)
{
    Exercise out;
    LabFiles files(disk, folder);
    const auto text = files.readExercise();
    HALAB_TRY(text);
    const auto root = yaml::load(*text, folder + "/lab.yaml");
    HALAB_TRY(root);
    Reading reading(folder + "/lab.yaml");
    MapReader fields(*root, "the exercise", reading);
    fields.required("topology");
    loading::topology(*root, files, out, reading);
    if (!reading.complaints.empty())
        return std::unexpected(reading.asError());
    return std::move(out.nodes);
}

std::vector<std::string> loadExpected(const Disk& disk, const std::string& folder)
{
    std::vector<std::string> out;
    LabFiles files(disk, folder);
    const auto text = files.readExercise();
    const auto root = text ? yaml::load(*text, folder + "/lab.yaml") : yaml::Node{};
    if (root) {
        Reading reading(folder + "/lab.yaml");
        MapReader(*root, "the exercise", reading).strings("expect", out);
    }
    return out;
}

ExerciseSummary summarizeExercise(const Disk& disk, const std::string& folder)
{
    static LabSummaryCache cache;
    const std::string language = I18n::language();
    if (auto cached = cache.find(disk, folder, language))
        return std::move(*cached);
    auto sources = LabSummaryCache::readTranslation(disk, folder, language);
    ExerciseSummary summary;
    summary.folder = folder;
    auto exercise = loadExercise(disk, folder);
    if (!exercise) {
        summary.error = exercise.error().toString();
        return summary;
    }
    translate(disk, language, *exercise);
    summary.id = exercise->id;
    summary.title = exercise->shown(exercise->title);
    summary.isByModel = exercise->translation && exercise->translation->isMachineTranslated;
    summary.level = exercise->level;
    summary.minutes = exercise->minutes;
    summary.isChallenge = exercise->isChallenge();
    summary.isCluster = exercise->isCluster();
    summary.hasIncidents = exercise->incident != nullptr;
    summary.passPoints = exercise->passPoints;
    for (const auto& objective : exercise->objectives)
        summary.objectives.push_back(exercise->shown(objective));
    summary.timings = exercise->timings;
    for (const auto& node : exercise->nodes)
        ++summary.nodes[loader_detail::kindToCount(node, *exercise)];
    summary.says = loader_detail::textsOf(*exercise);
    summary.configuration = loader_detail::configurationOf(*exercise);
    sources.insert(exercise->material.begin(), exercise->material.end());
    sources["lab.yaml"] = exercise->text;
    cache.store(summary, language, std::move(sources));
    return summary;
}

std::vector<ExerciseSummary> listLabs(const Disk& disk, const std::string& labsFolder)
{
    std::vector<ExerciseSummary> out;
    for (const auto& entry : disk.list(labsFolder)) {
        const auto folder = labsFolder + "/" + (entry.ends_with('/') ? entry.substr(0, entry.size() - 1) : entry);
        if (disk.exists(folder + "/lab.yaml"))
            out.push_back(summarizeExercise(disk, folder));
    }
    return out;
}

std::vector<ExerciseSummary> listExercises(const Disk& disk, const std::string& labsFolder)
{
    auto out = listLabs(disk, labsFolder);
    std::erase_if(out, [](const ExerciseSummary& lab) { return lab.hasIncidents; });
    return out;
}

} // namespace halab::lab
