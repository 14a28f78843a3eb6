#include "pairing/compose_platform.h"

#include "base/edit/yaml_nodes.h"
#include "base/ranges.h"
#include "deploy/paths.h"
#include "deploy/sources/compose/machines.h"
#include "lint/sockets.h"
#include "pairing/compose_sibling.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::pairing {

ComposePlatform::ComposePlatform(PairDraft& draft)
    : PairPlatform(draft)
    , m_files(draft.original())
{
    for (const auto& project : deploy::compose::findProjects(m_files))
        if (project.site == draft.members().front()->site)
            m_project = project;
    if (m_project.files.empty())
        return;
    std::set<std::string> variables;
    deploy::compose::readServices(m_files, m_project, {}, m_topLevel, &variables);
    const auto machine = deploy::compose::findMachines(m_files, m_project, variables).front();
    m_services = deploy::compose::readServices(m_files, m_project, machine.variables, m_topLevel, nullptr);
    m_secondFile = nameSibling(deploy::resolvePath(m_project.folder, "compose.machine"), [&](const std::string& name) {
        return draft.exists(name + ".yaml");
    }) + ".yaml";
}

YamlPlace ComposePlatform::placeOf(const deploy::DeployedServer& server)
{
    return {.file = server.location.file,
        .path = {"services", server.resource.empty() ? server.baseName() : server.resource}};
}

std::vector<std::pair<std::string, yaml::Node>> ComposePlatform::readDefinitions(const Service& service) const
{
    auto files = m_project.files;
    if (!containsValue(files, service.location.file)) // it is included
        files.push_back(service.location.file);
    std::vector<std::pair<std::string, yaml::Node>> out;
    for (const std::string& file : files) {
        const auto root = yaml::load(draft().text(file), file, yaml::Dialect::GoV3).value_or(yaml::Node());
        if (const auto* definition = yaml::memberOf(root.find("services"), service.name))
            out.emplace_back(file, *definition);
    }
    return out;
}

Status ComposePlatform::checkCanCopy(
    const PairMember& first, const Service& service, const yaml::Node& definition) const
{
    const auto refuseFor = [&](const std::string& setting) { return refuseToCopy(service.name, setting); };
    for (const char* key : {"extends", "volumes_from"})
        if (definition.find(key) != nullptr)
            return refuseFor(key);
    if (!service.networkMode.empty() && service.networkMode != "host")
        return refuseFor("network_mode: " + service.networkMode);
    if (first->storage.path.empty() && !service.volumes.empty()) // any mount may hold its data
        return refuse(
            I18n::tr("The files do not show where %1 keeps its data, so a copy might share it."), {service.name});
    for (const deploy::ContainerVolume& volume : service.volumes) {
        const auto mountsIt = [&](const Service& other) {
            return std::ranges::any_of(
                other.volumes, [&](const auto& own) { return own.source.value == volume.source.value; });
        };
        // Another service may write the server's files there.
        if (draft().addsMachine() && volume.type == deploy::ContainerVolume::Type::Named &&
            &volume != findDataMount(service, *first.server) && std::ranges::count_if(m_services, mountsIt) > 1)
            return refuseFor("volumes: " + volume.target);
    }
    return {};
}

std::string ComposePlatform::formatSiblingPorts(const PairMember& first)
{
    std::string out;
    for (const deploy::PublishedPort& port : first->publishedPorts) {
        if (port.port != lint::webPortOf(*first.server) || port.hostPort == 0 || !lint::hasOwnNetwork(*first.server))
            continue;
        if (!draft().addsMachine())
            out += formatPortItem(port.address, draft().claimPort(port.hostPort), port.port);
        else if (port.address.empty() || lint::isLoopback(port.address))
            out += formatPortItem(port.address, port.hostPort, port.port);
    }
    return out.empty() ? out : "ports:\n" + yaml::indentedText(out, 2);
}

Status ComposePlatform::writeSibling(
    const PairMember& first, const Service& service, const YamlPlace& place, yaml::Node definition)
{
    const std::string &name = place.path.back(), suffix = name.substr(name.rfind('-'));
    removeIdentity(definition, suffix);
    if (const auto* data = findDataMount(service, *first.server)) {
        const std::string source = renameMountSource(definition, data->target, suffix);
        if (data->type == deploy::ContainerVolume::Type::Bind)
            m_dataFolders[deploy::normalizePath(data->source.value) + suffix] = data->source.value;
        else if (m_topLevel.volumes.contains(source) || deploy::isTemplate(source))
            return refuseToCopy(service.name, "volumes: " + source);
        else if (!source.empty())
            HALAB_TRY(draft().set(place.at({"volumes", source}), "{}", describeSibling()));
    }
    for (const deploy::ContainerVolume& volume : service.volumes)
        if (draft().addsMachine() && volume.type == deploy::ContainerVolume::Type::Named &&
            &volume != findDataMount(service, *first.server))
            HALAB_TRY(draft().set(
                place.at({"volumes", renameMountSource(definition, volume.target, {})}), "{}", describeSibling()));
    const bool isLastFile = draft().addsMachine() || place.file == service.location.file;
    const std::string block = yaml::formatYaml(definition) + (isLastFile ? formatSiblingPorts(first) : "");
    return block.empty() ? Status() : draft().edit(place, describeSibling(), [&](edit::YamlEditor& editor) {
        return editor.addMembers({"services"}, "\n" + name + ":\n" + yaml::indentedText(block, 2), {});
    });
}

Status ComposePlatform::addSibling(ServerKind kind)
{
    const PairMember first = draft().first(kind);
    const auto service = std::ranges::find(m_services, first->baseName(), &Service::name);
    if (service == m_services.end())
        return refuse(I18n::tr(
            "Prometheus and Alertmanager are not deployed together, so HA Lab cannot tell how they reach each other."));
    const std::string name = nameSibling(service->name,
        [&](const std::string& other) { return std::ranges::count(m_services, other, &Service::name) > 0; });
    auto definitions = readDefinitions(*service);
    yaml::Node merged;
    for (const auto& entry : definitions)
        mergeServiceDefinition(merged, entry.second);
    HALAB_TRY(checkCanCopy(first, *service, merged));
    if (draft().addsMachine()) {
        for (const char* key : {"depends_on", "links", "external_links", "profiles"})
            yaml::takeMember(merged, key);
        HALAB_TRY(declareOnSecondMachine(*service, merged));
        if (const auto* data = findDataMount(*service, *first.server))
            m_copiedPaths.erase(data->source.value);
        definitions = {{m_secondFile, merged}};
    }
    for (auto& [file, definition] : definitions)
        HALAB_TRY(writeSibling(first, *service, {.file = file, .path = {"services", name}}, std::move(definition)));
    return {};
}

std::string ComposePlatform::hostNameOf(const PairMember& member) const
{
    const bool isScaled = !member->resource.empty() && member->resource != member->baseName();
    return isScaled || (!draft().addsMachine() && !draft().isOnOneMachine()) ? std::string() : member->baseName();
}

Status ComposePlatform::addFirstArguments(
    const PairMember& member, const std::vector<std::string>& arguments, const std::string& reason)
{
    const YamlPlace service = placeOf(*member.server);
    const yaml::Node command = draft().read(service / "command");
    const bool hasOwnFlags = std::ranges::any_of(
        member->flags, [](const auto& flag) { return flag.value.origin() != deploy::ValueOrigin::Default; });
    if (!draft().read(service / "entrypoint").isNull() || (hasOwnFlags && command.items.empty()))
        return refuseToChange(service.file);
    return draft().append(service / "command", formatArgumentItems(member, arguments), reason);
}

Status ComposePlatform::setEntry(const YamlPlace& entries, const std::string& name, char separator,
    const std::string& value, const std::string& reason)
{
    return draft().edit(entries, reason, [&](edit::YamlEditor& editor) {
        const yaml::Node* node = yaml::memberOf(editor.at(entries.parent().path), entries.path.back());
        if (node != nullptr && node->kind == yaml::Node::Kind::Map)
            return setValue(editor, entries.path / name, value);
        for (std::size_t i = 0; i < yaml::itemsOf(node).size(); ++i)
            if (const std::string& item = node->items[i].scalar; item.substr(0, item.find_first_of(":=")) == name)
                return setValue(editor, entries.path / i, name + separator + value);
        return appendItems(editor, entries.path, "- " + yaml::quoteScalar(name + separator + value) + "\n");
    });
}

Result<std::string> ComposePlatform::setIdentityVariable(const PairMember& member, const std::string& reason)
{
    HALAB_TRY(setEntry(placeOf(*member.server) / "environment", identityVariable, '=', member->baseName(), reason));
    return member->baseName();
}

Status ComposePlatform::mountFile(
    const PairMember& member, const std::string& file, const std::string& path, const std::string& reason)
{
    const std::string relative(deploy::relativeToFolder(folderOf(member->location.file), file));
    if (relative.empty() || losesDataInRestart(member) ||
        std::ranges::count(member->gaps, deploy::ServerAspect::Configuration, &deploy::Gap::aspect) > 0)
        return refuseToChange(file);
    m_copiedPaths.insert(file);
    return draft().append(placeOf(*member.server) / "volumes",
        "- " + yaml::quoteScalar("./" + relative + ":" + path + ":ro,z") + "\n", reason);
}

Result<std::unique_ptr<PairPlatform>> makeComposePlatform(PairDraft& draft)
{
    if (std::ranges::any_of(draft.members(), [](const PairMember& member) { return member->machine.empty(); }))
        return refuse(I18n::tr("HA Lab does not change a Swarm, or a service with replicas."));
    return std::make_unique<ComposePlatform>(draft);
}

} // namespace halab::pairing
