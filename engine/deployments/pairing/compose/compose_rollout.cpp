// The parts of ComposePlatform that list the steps of the rollout, and those of the undo.

#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "pairing/compose/compose_platform.h"
#include "pairing/rollout/common_steps.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using ServiceVerb = action::ControlServices::Verb;

/// Returns the definitions of the services in a file as canonical texts, by their names.
std::map<std::string, std::string> readServiceTexts(const deploy::DeploymentInput& input, const std::string& file)
{
    std::map<std::string, std::string> out;
    if (!input.files.contains(file))
        return out;
    const auto root = yaml::load(input.files.at(file), file, yaml::Dialect::GoV3).value_or(yaml::Node());
    if (const yaml::Node* services = yaml::memberOf(&root, "services"))
        for (const auto& [name, definition] : services->members)
            out[name.scalar] = yaml::canonicalYaml(definition);
    return out;
}

} // namespace

action::Words ComposePlatform::listProjectFiles() const
{
    action::Words out;
    for (const std::string& file : m_project.files) {
        const auto isDefinedThere = [&](const PairMember& member) { return member->location.file == file; };
        if (!std::ranges::contains(m_project.assumedFiles, file) || draft().result().files.contains(file) ||
            std::ranges::any_of(draft().members(), isDefinedThere))
            out.push_back(pathFrom(m_project.folder, file));
    }
    if (out.size() == 1 && (out.front().starts_with("compose.y") || out.front().starts_with("docker-compose.y")))
        out.clear();
    return out;
}

action::ControlServices ComposePlatform::control(ServiceVerb verb, action::Words services) const
{
    const auto isBuilt = [&](const std::string& name) {
        const PairMember* member = findMemberNamed(name);
        const auto paths = member == nullptr ? m_paths.end() : m_paths.find(draft().first((*member)->kind)->baseName());
        return paths != m_paths.end() && !paths->second.buildPaths.empty();
    };
    if ((verb == ServiceVerb::Start || verb == ServiceVerb::Recreate) && std::ranges::any_of(services, isBuilt))
        verb = verb == ServiceVerb::Start ? ServiceVerb::BuildAndStart : ServiceVerb::BuildAndRecreate;
    return {verb, listProjectFiles(), std::move(services)};
}

action::Words ComposePlatform::enterServer(const PairMember& member) const
{
    action::Words out{"docker", "compose"};
    for (const std::string& file : listProjectFiles())
        out.insert(out.end(), {"-f", file});
    out.insert(out.end(), {"exec", placeOf(*member.server).path.back()});
    return out;
}

std::set<std::string> ComposePlatform::findChangedServices() const
{
    std::set<std::string> files;
    for (const Service& service : m_services)
        files.insert(service.location.file);
    files.insert(m_project.files.begin(), m_project.files.end());
    std::set<std::string> out;
    for (const std::string& file : files) {
        if (!draft().result().files.contains(file))
            continue;
        auto before = readServiceTexts(draft().original(), file);
        for (const auto& [name, text] : readServiceTexts(draft().input(), file))
            if (before[name] != text && m_paths.contains(name))
                out.insert(name);
    }
    return out;
}

void ComposePlatform::addRestart(
    const PairMember& member, const std::set<std::string>& changed, RolloutStep& step) const
{
    const std::string name = placeOf(*member.server).path.back();
    const auto service = std::ranges::find(m_services, name, &Service::name);
    bool hasChangedFile = false;
    bool missesChange = !acceptsSignal(member);
    bool holdsChange = changed.contains(name);
    for (const deploy::ServerFile& file : member->files) {
        if (!draft().result().files.contains(file.document.location.file))
            continue;
        hasChangedFile = true;
        missesChange = missesChange || file.isMountedAlone;
        if (service == m_services.end())
            continue;
        const auto mount = std::ranges::find(service->volumes, file.mountLocation, &deploy::ContainerVolume::location);
        holdsChange =
            holdsChange || !service->dockerfile.empty() || (mount != service->volumes.end() && mount->isCopied);
    }
    if (holdsChange && losesDataInRestart(member))
        draft().warn(I18n::tr("%1 has no volume for its data, so its restart loses them."), {name});
    if (holdsChange)
        step.actions.emplace_back(control(ServiceVerb::Recreate, {name}));
    else if (hasChangedFile)
        step.actions.emplace_back(control(missesChange ? ServiceVerb::Restart : ServiceVerb::Reload, {name}));
}

RolloutStep ComposePlatform::makeNeighbourAndAlertmanagerStep(const std::set<std::string>& changed) const
{
    RolloutStep out{.text = I18n::tr("Restart what has changed.")};
    auto neighbours = changed;
    for (const PairMember& member : draft().members()) {
        neighbours.erase(placeOf(*member.server).path.back());
        if (member->kind == ServerKind::Alertmanager && !member.isNew && !member.isOnSecondMachine)
            addRestart(member, changed, out);
    }
    if (!neighbours.empty()) {
        out.actions.emplace_back(control(ServiceVerb::Start, {neighbours.begin(), neighbours.end()}));
        draft().warn(I18n::tr("A step replaces the containers of other services. They lose all data outside their "
                              "volumes, and their start commands run again: %1."),
            {joined(neighbours)});
    }
    return out;
}

std::vector<RolloutStep> ComposePlatform::listFirstSteps() const
{
    RolloutStep step{.text = I18n::tr("Go on only if this lists your running servers. If you start them with -p, set "
                                      "COMPOSE_PROJECT_NAME to that name first.")};
    if (const std::string folder = pathFrom(draft().options().folder, m_project.folder); folder != ".")
        step.actions.emplace_back(action::EnterFolder{folder});
    action::Words names;
    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager})
        names.push_back(placeOf(*draft().first(kind).server).path.back());
    step.actions.emplace_back(control(ServiceVerb::List, names));
    return {step};
}

std::vector<RolloutStep> ComposePlatform::listStartSteps()
{
    if (draft().addsMachine() || (draft().hasSecondMachine() && !m_published.empty())) {
        auto out = listReachabilitySteps(*this);
        if (draft().addsMachine())
            out.push_back(makeScriptStartStep(describeSync()));
        return out;
    }
    RolloutStep start{.text = I18n::tr("Start the new servers."), .startsServers = true};
    RolloutStep folders = makeDataFolderStep();
    const auto uses = listPathUses();
    action::Words added;
    for (const PairMember& member : draft().members()) {
        if (!member.isNew)
            continue;
        added.push_back(member->baseName());
        const std::string first = draft().first(member->kind)->baseName();
        const auto isDataOf = [](const std::string& service, PathUse::Role role) {
            return [=](const PathUse& use) { return use.user == service && use.role == role; };
        };
        const auto folder = std::ranges::find_if(uses, isDataOf(member->baseName(), PathUse::Role::NewData));
        const auto model = std::ranges::find_if(uses, isDataOf(first, PathUse::Role::Data));
        if (folder != uses.end() && model != uses.end())
            folders.actions.emplace_back(action::MakeDataFolder{folder->path, model->path});
    }
    if (!added.empty())
        start.actions.emplace_back(control(ServiceVerb::Start, added));
    return {folders, start};
}

void ComposePlatform::reportOpenedPorts() const
{
    std::vector<std::string> opened;
    for (const PairMember& member : draft().members())
        for (const deploy::PublishedPort& port : member->publishedPorts)
            if (member.isNew && !m_published.contains({port.address, port.hostPort, port.udp}) &&
                !(draft().addsMachine() && lint::isLoopback(port.address)))
                opened.push_back(formatAddress(port.address.empty() ? "*" : port.address, port.hostPort) + " (" +
                    member->baseName() + ")");
    for (const auto& [port, purpose] : m_published)
        if (!port.isUdp)
            opened.push_back(formatAddress(port.address, port.number) + " (" + purpose.first + ")");
    if (!opened.empty())
        draft().note(I18n::tr("These ports are opened, and must be free: %1."), {joined(opened)});
    if (!m_redirected.empty())
        draft().warn(
            I18n::tr("Both machines now reach %1 at %2. A firewall must also allow that from Docker's own networks."),
            {joined(m_redirected), draft().options().machines.front()});
}

std::vector<RolloutStep> ComposePlatform::describeRollout()
{
    reportOpenedPorts();
    const auto changed = findChangedServices();
    const PairMember prometheus = draft().first(ServerKind::Prometheus);
    // Until its port is open, the new one would report it as down.
    const bool opensPrometheus =
        m_published.contains({prometheus.machineAddress, lint::webPortOf(*prometheus.server), false});
    if (opensPrometheus)
        forgetSharedPort(lint::webPortOf(*prometheus.server));

    auto out = listFirstSteps();
    if (draft().hasSecondMachine() && !m_published.empty())
        std::ranges::move(listLateAddressSteps(draft()), std::back_inserter(out));
    out.push_back(makeNeighbourAndAlertmanagerStep(changed));
    std::ranges::move(listStartSteps(), std::back_inserter(out));
    RolloutStep restart{.text = I18n::tr("Restart Prometheus at once. Alerts with a short “for” are pending again.")};
    for (const PairMember& member : draft().members(ServerKind::Prometheus))
        if (!member.isNew && !member.isOnSecondMachine)
            addRestart(member, changed, restart);
    const auto isReload = [](const RolloutAction& action) {
        return std::get<action::ControlServices>(action).verb == ServiceVerb::Reload;
    };
    if (std::ranges::all_of(restart.actions, isReload))
        restart.text = I18n::tr("Reload Prometheus.");
    else if (!opensPrometheus && draft().members(ServerKind::Prometheus).back().isNew)
        restart.text = describeWait(draft());
    out.push_back(restart);
    std::erase_if(out, [](const RolloutStep& step) { return step.actions.empty(); });
    return out;
}

std::vector<RolloutStep> ComposePlatform::describeUndo()
{
    const auto changed = findChangedServices();
    auto out = listFirstSteps();
    out.push_back({.text = describeReturn()});
    addRestart(draft().first(ServerKind::Prometheus), changed, out.back());
    action::Words removed;
    for (const PairMember& member : draft().members())
        if (member.isNew && !member.isOnSecondMachine)
            removed.push_back(member->baseName());
    if (draft().hasSecondMachine())
        out.push_back(makeScriptRemoveStep(draft()));
    if (!removed.empty())
        out.push_back({.text = describeRemoval(), .actions = {action::RemoveContainers{removed}}});
    out.push_back(makeNeighbourAndAlertmanagerStep(changed));
    if (draft().hasSecondMachine())
        out.push_back(makeLateAddressUndoStep());
    std::erase_if(out, [](const RolloutStep& step) { return step.actions.empty(); });
    return out;
}

} // namespace halab::pairing
