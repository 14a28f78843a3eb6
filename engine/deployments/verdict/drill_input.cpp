#include "verdict/drill_input.h"

#include "base/append_unique.h"
#include "base/edit/text_edit.h"
#include "base/i18n.h"
#include "cluster/design/lab_text.h"
#include "cluster/design/mocks.h"
#include "convert/export_additions.h"
#include "convert/lab_folder.h"
#include "convert/mocks.h"
#include "convert/selection.h"
#include "convert/translation/placeholder_values.h"
#include "convert/translation/rejected_settings.h"
#include "deploy/paths.h"
#include "deploy/sources/lab.h"
#include "deploy/sources/rendering.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lint/server_facts.h"
#include "settings/yaml_values.h"
#include "verdict/doubts.h"
#include "verdict/missing_parts.h"
#include "verdict/write_loops.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace halab::verdict {

namespace {

/// The folder against which relative paths are resolved on the in-memory disk. It is deeply nested so that paths such
/// as "../../labs/x/../../conf" do not climb above the root.
constexpr std::string_view memoryFolder = "/a/a/a/a/a/a/a/a/a/a/a/a/a/a/a/a";

/// Returns an error if the deployment lacks a Prometheus or an Alertmanager, or if the configuration of any such server
/// was not read.
Status checkConfigsWereRead(const deploy::Deployment& deployment)
{
    for (const deploy::ServerKind kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager}) {
        const auto servers = deployment.serversOfKind(kind);
        if (servers.empty())
            return fail(ErrorKind::NotFound,
                formatText(I18n::tr("No %1 was read. A drill needs both a Prometheus and an Alertmanager."),
                    {lint::kindName(kind, 1)}));
        for (const deploy::DeployedServer* server : servers)
            if (!server->prometheus && !server->alertmanager)
                return fail(ErrorKind::NotFound,
                    formatText(I18n::tr("The configuration of %1 was not read. A drill needs that of each server."),
                        {server->name}));
    }
    return {};
}

const yaml::Node* findKeyNode(const yaml::Node* map, std::string_view name)
{
    for (std::size_t i = 0; map != nullptr && i < map->members.size(); ++i)
        if (map->members[i].key.scalar == name)
            return &map->members[i].key;
    return nullptr;
}

/// Points the locations of the server, its flags and its volume at the lines of lab.yaml that define them.
void setLabLocations(
    deploy::DeployedServer& server, const yaml::Node& root, const std::string& file, const std::string& timing)
{
    const auto* topology = yaml::memberOf(&root, "topology");
    const auto* nodes = yaml::memberOf(topology, "nodes");
    const auto* node = yaml::memberOf(nodes, server.name);
    const std::string kind = deploy::scalarOf(yaml::memberOf(node, "kind"), file).value;
    const auto* defaults = yaml::memberOf(yaml::memberOf(topology, "defaults"), kind);
    const auto* timingArgs = yaml::memberOf(yaml::memberOf(yaml::memberOf(&root, "timings"), timing), "args");
    const auto firstLocation = [&](std::initializer_list<const yaml::Node*> maps, std::string_view name) {
        for (const yaml::Node* map : maps)
            if (const auto* key = findKeyNode(map, name))
                return deploy::locationOf(*key, file);
        return SourceLocation{.file = file};
    };
    server.location = firstLocation({nodes}, server.name);
    server.storage.location = firstLocation({node, defaults}, "volume");
    for (deploy::ServerFlag& flag : server.flags)
        flag.value.location = firstLocation({yaml::memberOf(timingArgs, server.name), yaml::memberOf(timingArgs, kind),
                                                yaml::memberOf(node, "args"), yaml::memberOf(defaults, "args")},
            flag.name);
}

/// Loads a lab. Unless `timing` names one, a user's cluster keeps the intervals of its files.
Result<lab::Exercise> loadDrilledLab(const Disk& disk, const std::string& folder, const std::string& timing)
{
    auto exercise = lab::loadExercise(disk, folder, timing);
    if (!exercise || !exercise->isCluster() || !timing.empty())
        return exercise;
    auto nodes = lab::loadNodes(disk, folder);
    HALAB_TRY(nodes);
    exercise->nodes = std::move(*nodes);
    exercise->timing.clear();
    return exercise;
}

/// Builds the drill input from a loaded exercise. `folder` is the lab's path as the user gave it.
Result<DrillInput> drillInputFromExercise(Result<lab::Exercise> exercise, const std::string& folder)
{
    HALAB_TRY(exercise);
    const std::string file = deploy::resolvePath(folder, "lab.yaml");
    const auto root = yaml::load(exercise->text, file);
    HALAB_TRY(root);
    DrillInput out;
    out.lab = {.folder = folder, .timing = exercise->timing};
    out.source.files[file] = exercise->text;
    for (const auto& [source, text] : exercise->material)
        out.source.files[deploy::resolvePath(folder, source)] = text;
    out.source.deployment = deploy::makeLabDeployment(exercise->nodes, folder, exercise->site);
    for (deploy::DeployedServer& server : out.source.deployment.servers) {
        setLabLocations(server, *root, file, exercise->timing);
        out.serverNameByNode[server.name] = server.name;
    }
    out.cluster = {.nodes = exercise->nodes, .site = exercise->site, .notes = lab::parseHeaderNotes(exercise->text)};
    if (exercise->isCluster())
        out.cluster.nodes = lab::withMocks(std::move(out.cluster.nodes), exercise->site);
    if (const auto origin = lab::designOriginOf(*exercise);
        exercise->timing.empty() && (origin == lab::DesignOrigin::Drawing || origin == lab::DesignOrigin::Workshop)) {
        convert::setLabProperties(out.source.deployment, origin, exercise->title);
        out.designedCluster = out.cluster;
        out.cluster.nodes =
            lab::withMocks(convert::withExportAdditions(exercise->nodes, out.source.deployment), exercise->site);
    }
    for (const lab::NodeSpec& node : out.cluster.nodes)
        if (node.isDerived)
            out.cluster.notes.push_back(convert::describeMock(node));
    if (!exercise->isCluster())
        out.cluster.notes = {
            formatText(I18n::tr("The lab has its files and flags from before the first step, with the timing %1."),
                {exercise->timing})};
    return out;
}

Result<DrillInput> drillInputFromLabTexts(const edit::FileTexts& texts, const DrillInput::LabOrigin& lab)
{
    const auto world = makeSimulatedWorld();
    Disk& disk = world->addHost({.name = "reader"}).disk();
    for (const auto& [name, text] : texts)
        HALAB_TRY(disk.replace(deploy::resolvePath(memoryFolder, name), text));
    auto exercise =
        loadDrilledLab(disk, deploy::resolvePath(memoryFolder, lab.folder.empty() ? "." : lab.folder), lab.timing);
    if (!exercise)
        if (const std::string name(deploy::relativeToFolder(memoryFolder, exercise.error().file)); !name.empty())
            exercise.error().file = name;
    return drillInputFromExercise(std::move(exercise), lab.folder);
}

/// Returns sentences that name the other deployments.
std::vector<std::string> describeSelection(
    const convert::SelectedDeployment& selected, const deploy::ReadOptions& options)
{
    constexpr std::size_t shownMax = 3;
    std::vector<std::string> out;
    const auto& others = selected.otherNames;
    if (!others.empty())
        out.push_back(formatText(I18n::tr("These files hold %1 deployments. This drill is of %2."),
            {std::to_string(others.size() + 1), selected.name}));
    for (std::size_t i = 0; i < std::min(others.size(), shownMax); ++i)
        out.push_back(formatText(I18n::tr("Another one: %1"), {convert::commandForDeployment(options, others[i])}));
    return out;
}

} // namespace

Result<DrillInput> makeDrillInput(deploy::Deployment deployment, convert::ClusterNodes cluster)
{
    HALAB_TRY(checkConfigsWereRead(deployment));
    std::set<std::string> seenNotes;
    DrillInput out;
    for (const convert::ClusterNote& note : cluster.notes)
        if (seenNotes.insert(note.text).second) // Several nodes can produce the same note.
            (note.isAboutUnreadInput() ? out.untestedNotes : out.cluster.notes).push_back(note.text);
    for (const convert::ClusterNote& guess : cluster.guesses)
        appendUnique(out.cluster.caveats, guess.text);
    out.cluster.proxiedReceivers = std::move(cluster.proxiedReceivers);
    out.cluster.nodes = std::move(cluster.nodes);
    out.cluster.site = std::move(cluster.site);
    out.serverNameByNode = std::move(cluster.serverNameByNode);
    out.source.deployment = std::move(deployment);
    return out;
}

Result<DrillInput> makeDrillInput(const deploy::DeploymentInput& source)
{
    auto selected = convert::selectDeployment(source);
    HALAB_TRY(selected);
    deploy::Deployment& deployment = selected->deployment;
    for (const deploy::DeployedServer* server : deployment.serversOfKind(deploy::ServerKind::Prometheus))
        if (const deploy::SourceValue* flag = server->flag("alertmanager.url"))
            return std::unexpected(Error{.kind = ErrorKind::Unsupported,
                .message = I18n::tr("Only Prometheus 1 has -alertmanager.url. The drill needs release 2 or later."),
                .file = flag->location.file,
                .line = flag->location.line});
    auto caveats = describeSelection(*selected, source.options);
    deploy::Deployment ownDeployment = deployment;
    auto doubts = findDoubts(ownDeployment, source.errors);
    supplyConfigurations(deployment, caveats);
    std::set<std::string> carriedOver; // Servers whose data survives every restart.
    for (deploy::DeployedServer& server : deployment.servers)
        if (server.kind != deploy::ServerKind::Other && server.storage.isAnonymousVolume) {
            server.storage.outlivesServer = deploy::Tristate::Yes;
            carriedOver.insert(server.name);
        }
    // Causes and repairs are about the user's files, so only the simulated copy gets the other mocks.
    deploy::Deployment copy = deployment;
    std::ranges::move(convert::fillPlaceholderValues(copy), std::back_inserter(caveats));
    for (deploy::Gap& gap : convert::removeRejectedSettings(copy, caveats))
        deployment.gaps.push_back(std::move(gap));
    removeRemoteWriteLoops(copy, caveats);
    supplyReceivers(copy, caveats);
    const bool hasMockRules = supplyRules(copy);
    if (hasMockRules) {
        doubts.push_back(makeMockRulesDoubt(ownDeployment));
        deployment.gaps.push_back({.aspect = deploy::ServerAspect::Rules, .text = doubts.back().text});
    }
    auto cluster = convert::makeClusterNodes(copy);
    HALAB_TRY(cluster);
    for (const convert::ClusterNote& note : cluster->notes)
        if (note.kind == convert::ClusterNote::Kind::OmittedFlag)
            cluster->guesses.push_back(note);
    for (const convert::ClusterNote& guess : std::exchange(cluster->guesses, {}))
        doubts.push_back({.text = guess.text,
            .promises = promisesAffectedBy(guess.kind == convert::ClusterNote::Kind::GuessedTarget
                    ? deploy::AlertingImpact::Detection
                    : deploy::AlertingImpact::Delivery),
            .missingInput = guess.missingInput});
    auto out = makeDrillInput(std::move(deployment), std::move(*cluster));
    HALAB_TRY(out);
    for (const std::string& caveat : caveats)
        appendUnique(out->cluster.caveats, caveat);
    if (!carriedOver.empty())
        out->untestedNotes.push_back(
            formatText(I18n::tr("“docker compose down”, after which the data of %1 are gone."), {joined(carriedOver)}));
    out->cluster.hasMockRules = hasMockRules;
    out->ownDeployment = std::move(ownDeployment);
    out->doubts = std::move(doubts);
    out->source.files = source.files;
    out->source.errors = source.errors;
    out->source.unread = source.unread;
    out->source.individualFiles = source.individualFiles;
    out->source.options = source.options;
    out->source.options.deploymentName = selected->name; // a repair must not change the selection
    return out;
}

Result<DrillInput> loadLabDrillInput(const Disk& disk, const std::string& folder, const std::string& timing)
{
    return drillInputFromExercise(loadDrilledLab(disk, folder, timing), folder);
}

Result<DrillInput> loadLabDrillInput(const std::map<std::string, std::string>& files, const std::string& timing)
{
    return drillInputFromLabTexts(files, {.folder = {}, .timing = timing});
}

Result<DrillInput> withRepairApplied(const DrillInput& input, const std::vector<edit::TextEdit>& edits)
{
    for (const edit::TextEdit& change : edits)
        if (deploy::isToolOutput(input.source, change.location.file))
            return fail(ErrorKind::Unsupported, "the output of a tool cannot be repaired");
    auto texts = edit::withEdits(input.source.files, edits);
    HALAB_TRY(texts);
    if (input.lab)
        return drillInputFromLabTexts(*texts, *input.lab);
    return makeDrillInput(deploy::rereadDeployment(input.source, std::move(*texts)));
}

} // namespace halab::verdict
