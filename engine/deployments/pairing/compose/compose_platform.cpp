#include "pairing/compose/compose_platform.h"

#include "base/edit/yaml_nodes.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "deploy/sources/compose/machines.h"
#include "lint/sockets.h"
#include "pairing/compose/compose_sibling.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::pairing {

ComposePlatform::ComposePlatform(PairDraft& draft)
    : PairPlatform(draft)
    , m_files(draft.original())
{
    // The commands in pair.sh would look like those of another project.
    std::erase_if(
        m_files.files, [&](const auto& file) { return deploy::isPairFile(draft.original().files, file.first); });
    for (const auto& project : deploy::compose::findProjects(m_files))
        if (project.site == draft.members().front()->site)
            m_project = project;
    if (m_project.files.empty())
        return;
    std::set<std::string> variables;
    deploy::compose::readServices(m_files, m_project, {}, m_topLevel, &variables);
    const auto machine = deploy::compose::findMachines(m_files, m_project, variables).front();
    m_services = deploy::compose::readServices(m_files, m_project, machine.variables, m_topLevel, nullptr);
    m_paths = readServicePaths(m_files.files, m_project);
    const auto isTaken = [&](const std::string& name) { return draft.exists(name + ".yaml"); };
    const auto second = std::ranges::find_if(draft.members(), &PairMember::isOnSecondMachine);
    m_secondFile = second != draft.members().end()
        ? (*second)->location.file
        : nameSibling(deploy::resolvePath(m_project.folder, "compose.machine"), isTaken) + ".yaml";
}

YamlPlace ComposePlatform::placeOf(const deploy::DeployedServer& server)
{
    return {.file = server.location.file,
        .path = {"services", server.resource.empty() ? server.baseName() : server.resource}};
}

ComposePlatform::Definitions ComposePlatform::readDefinitions(const Service& service) const
{
    auto files = m_project.files;
    if (!std::ranges::contains(files, service.location.file)) // it is included
        files.push_back(service.location.file);
    Definitions out;
    for (const std::string& file : files) {
        const auto root = yaml::load(draft().text(file), file, yaml::Dialect::GoV3).value_or(yaml::Node());
        if (const auto* definition = yaml::memberOf(root.find("services"), service.name))
            out.emplace_back(file, *definition);
    }
    return out;
}

Status ComposePlatform::checkKeys(const Service& service, const Definitions& definitions) const
{
    const edit::SourceFiles files(draft().input().files);
    for (const auto& [file, definition] : definitions) {
        HALAB_TRY(composeCopyRules().checkKeys(service.name, definition, file));
        for (const yaml::Node& option : yaml::itemsOf(&definition, "security_opt")) // it names a file of this machine
            if (draft().addsMachine() && option.scalar.starts_with("seccomp") && !option.scalar.ends_with("unconfined"))
                return refuseToCopy(service.name, option.scalar, deploy::locationOf(option, file));
        for (const yaml::Member& member : definition.members) {
            // The parsed definition has lost these tags, so its copy would be merged differently.
            const SourceLocation location = deploy::locationOf(member.key, file);
            const bool isCopied = member.key.scalar != "ports" || draft().addsMachine();
            for (const std::string tag : {"!reset", "!override"})
                if (isCopied && files.lineAt(location).contains(": " + tag))
                    return refuseToCopy(service.name, member.key.scalar + ": " + tag, location);
        }
    }
    return {};
}

Status ComposePlatform::checkCanCopy(const PairMember& first, const Service& service) const
{
    if (!service.networkMode.empty() && service.networkMode != "host")
        return refuseToCopy(service.name, "network_mode: " + service.networkMode, service.location);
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
            return refuseToCopy(service.name, "volumes: " + volume.target, volume.location);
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

Result<std::string> ComposePlatform::chooseDataSource(
    const Service& service, const std::string& target, const std::string& written)
{
    const std::string stem = written.substr(0, written.find_last_not_of('/') + 1);
    if (stem.find_first_of("./~$") != 0)
        return nameSibling(stem, [&](const std::string& name) { return m_topLevel.volumes.contains(name); });
    const ServicePaths::Mount* mount = m_paths.at(service.name).findMount(target);
    if (mount == nullptr || mount->hasUnknownSource)
        return refuse(I18n::tr("%1 keeps its data in %2, which has no value here. Set the variable in .env."),
            {service.name, written});
    if (mount->source.empty()) // a variable names a volume, or a later file replaces this mount
        return chooseDataSource(service, target, service.name + "-data");
    const auto isUsed = [&](const std::string& path) {
        const std::string name = deploy::resolvePath(m_project.folder, path);
        const auto isInside = [&](const std::string& other) { return isInFolder(path, other); };
        const auto isUnread = [&](const std::string& file) { return isInFolder(name, file); };
        return deploy::hasInputPath(m_files, name) || std::ranges::any_of(m_files.unread, isUnread) ||
            std::ranges::any_of(
                m_paths, [&](const auto& entry) { return std::ranges::any_of(entry.second.listAll(), isInside); });
    };
    const std::string path = nameSibling(mount->source, isUsed);
    // A variable may end with a slash, so a suffix can follow only a folder's own name.
    if (const std::string name(fileNameOf(mount->source)); stem.ends_with("/" + name))
        return stem.substr(0, stem.size() - name.size()) + std::string(fileNameOf(path));
    return path.find_first_of("./~") == 0 ? path : "./" + path;
}

Status ComposePlatform::separateVolumes(
    const PairMember& first, const Service& service, const YamlPlace& place, yaml::Node& definition)
{
    const deploy::ContainerVolume* data = findDataMount(service, *first.server);
    for (const deploy::ContainerVolume& volume : service.volumes) {
        std::string source = findMountSource(definition, volume.target);
        if (source.empty() || (&volume != data && !draft().addsMachine()))
            continue;
        if (&volume == data) {
            if (const auto declared = m_topLevel.volumes.find(source);
                declared != m_topLevel.volumes.end() && yaml::memberOf(declared->second.node, "driver_opts") != nullptr)
                draft().warn(I18n::tr("The volume of the second %1 is on Docker's own disk, unlike %2. Give it "
                                      "driver_opts of its own if that is too small."),
                    {lint::kindName(first->kind, 1), source});
            const auto chosen = chooseDataSource(service, volume.target, source);
            HALAB_TRY(chosen);
            source = *chosen;
            setMountSource(definition, volume.target, source);
        }
        if (source.find_first_of("./~$") != 0)
            HALAB_TRY(draft().set(place.at({"volumes", source}), "{}", describeSibling()));
    }
    return {};
}

void ComposePlatform::hideFromProxies(const Service& service, yaml::Node& definition) const
{
    const auto isTraefik = [](const Service& other) {
        const auto isLabel = [](const auto& label) { return label.first.starts_with("traefik."); };
        return other.image.value.contains("traefik") || std::ranges::any_of(other.labels, isLabel);
    };
    if (std::ranges::any_of(m_services, isTraefik)) // by default, it gives each container a route
        setEntry(definition, "labels", "traefik.enable", "false");
    if (service.environment.contains("VIRTUAL_HOST") && !m_paths.at(service.name).environmentFiles.empty())
        setEntry(definition, "environment", "VIRTUAL_HOST", "");
}

Status ComposePlatform::writeSibling(
    const PairMember& first, const Service& service, const YamlPlace& place, yaml::Node definition)
{
    const std::string& name = place.path.back();
    removeIdentity(definition, *first.server, name.substr(name.rfind('-')));
    HALAB_TRY(separateVolumes(first, service, place, definition));
    const bool isLastFile = draft().addsMachine() || place.file == service.location.file;
    if (isLastFile)
        hideFromProxies(service, definition);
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
        [&](const std::string& other) { return std::ranges::contains(m_services, other, &Service::name); });
    auto definitions = readDefinitions(*service);
    yaml::Node merged;
    for (const auto& entry : definitions)
        mergeServiceDefinition(merged, entry.second);
    HALAB_TRY(checkKeys(*service, definitions));
    HALAB_TRY(checkCanCopy(first, *service));
    if (draft().addsMachine()) {
        for (const char* key : {"depends_on", "links", "external_links", "profiles"})
            yaml::takeMember(merged, key);
        HALAB_TRY(declareOnSecondMachine(*service, merged));
        definitions = {{m_secondFile, merged}};
    }
    for (auto& [file, definition] : definitions)
        HALAB_TRY(writeSibling(first, *service, {.file = file, .path = {"services", name}}, std::move(definition)));
    return {};
}

std::string ComposePlatform::hostNameOf(const PairMember& member) const
{
    const bool isScaled = !member->resource.empty() && member->resource != member->baseName();
    return isScaled || (!draft().hasSecondMachine() && !draft().isOnOneMachine()) ? std::string() : member->baseName();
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

Status ComposePlatform::editEntry(const YamlPlace& entries, const std::string& name, char separator,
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
    HALAB_TRY(editEntry(placeOf(*member.server) / "environment", identityVariable, '=', member->baseName(), reason));
    return member->baseName();
}

Status ComposePlatform::mountFile(
    const PairMember& member, const std::string& file, const std::string& path, const std::string& reason)
{
    const std::string relative(deploy::relativeToFolder(folderOf(member->location.file), file));
    if (relative.empty() || losesDataInRestart(member) ||
        std::ranges::contains(member->gaps, deploy::ServerAspect::Configuration, &deploy::Gap::aspect))
        return refuseToChange(file);
    return draft().append(placeOf(*member.server) / "volumes",
        "- " + yaml::quoteScalar("./" + relative + ":" + path + ":ro,z") + "\n", reason);
}

Result<SecretMount> ComposePlatform::mountSecret(const std::string& name, const std::string& reason)
{
    const std::string file = deploy::resolvePath(m_project.folder, deploy::pairSecretsFolderName) + "/" + name;
    const std::string path = "/run/secrets/" + name;
    for (const PairMember& member : draft().members(ServerKind::Alertmanager)) {
        const std::string& definedIn = member->location.file;
        const std::string folder =
            std::ranges::contains(m_project.files, definedIn) ? m_project.folder : folderOf(definedIn);
        const std::string mount = "./" + pathFrom(folder, file) + ":" + path + ":ro,z";
        const YamlPlace volumes = placeOf(*member.server) / "volumes";
        // The replicas may share the list through an anchor.
        if (const yaml::Node list = draft().read(volumes);
            !std::ranges::contains(list.items, mount, &yaml::Node::scalar))
            HALAB_TRY(draft().append(volumes, "- " + yaml::quoteScalar(mount) + "\n", reason));
    }
    return SecretMount{.file = pathFrom(draft().options().folder, file), .path = path};
}

Result<std::unique_ptr<PairPlatform>> makeComposePlatform(PairDraft& draft)
{
    if (std::ranges::any_of(draft.members(), [](const PairMember& member) { return member->machine.empty(); }))
        return refuse(I18n::tr("HA Lab does not change a Swarm, or a service with replicas."));
    return std::make_unique<ComposePlatform>(draft);
}

} // namespace halab::pairing
