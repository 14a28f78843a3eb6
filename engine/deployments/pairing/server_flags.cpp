// Edits the command lines of the servers: their ports, their data folders and their gossip.

#include "base/text.h"
#include "deploy/editing/source_edits.h"
#include "export/configuration/pair_needs.h"
#include "export/review/missing_values.h"
#include "lint/sockets.h"
#include "pairing/steps.h"

#include <algorithm>

namespace halab::pairing {

namespace {

/// Returns where the server's flags are written. The pods of a StatefulSet share that place.
SourceLocation locateFlags(const PairMember& member)
{
    return member->flags.empty() ? member->location : member->flags.back().value.location;
}

bool listensOnlyLocally(const PairMember& member)
{
    return std::ranges::all_of(lint::listSockets(*member.server), [](const lint::ServerSocket& socket) {
        return socket.role != lint::ServerSocket::Role::Web || lint::isLoopback(socket.host);
    });
}

/// Returns the changes for a server that shares the network of its machine.
std::vector<FlagChange> planListeners(PairDraft& draft, const PairMember& member)
{
    const lint::ServerSocket web = lint::listSockets(*member.server).front();
    const bool isAlertmanager = member->kind == ServerKind::Alertmanager;
    std::vector<FlagChange> out;
    if (!draft.addsMachine()) {
        if (member.isNew)
            out.push_back({"web.listen-address", formatAddress(web.host, draft.claimPort(web.port))});
        if (member.isNew && isAlertmanager)
            out.push_back({"cluster.listen-address", formatAddress("127.0.0.1", draft.claimPort(9094))});
    } else if (listensOnlyLocally(member)) {
        if (isAlertmanager) // Prometheus 2 has only one listener
            out.push_back({"web.listen-address", formatAddress(member.machineAddress, web.port), true});
    } else if (member.isNew && !web.host.empty()) {
        out.push_back({"web.listen-address", formatAddress(member.machineAddress, web.port)});
    }
    return out;
}

/// Returns another gossip port for two machines if a neighbour of the first Alertmanager publishes its own.
std::optional<std::uint16_t> chooseFreeGossipPort(PairDraft& draft)
{
    const PairMember first = draft.first(ServerKind::Alertmanager);
    const std::uint16_t port = lint::gossipPortOf(*first.server);
    const auto publishesIt = [&](const deploy::DeployedServer& other) {
        return &other != first.server && other.machine == first->machine &&
            std::ranges::contains(other.publishedPorts, port, &deploy::PublishedPort::hostPort);
    };
    const bool isNewPair = draft.addsMachine() && draft.members(ServerKind::Alertmanager).back().isNew;
    return isNewPair && std::ranges::any_of(draft.input().deployment.servers, publishesIt)
        ? std::optional(draft.claimPort(port))
        : std::nullopt;
}

Status checkSecondListener(PairDraft& draft, const PairMember& member)
{
    const deploy::Tristate isKnown = exports::hasFeature(*member.server, exports::PairFeature::SeveralListenAddresses);
    if (isKnown == deploy::Tristate::No)
        return refuse(
            I18n::tr("%1 listens only on localhost, and its release cannot have a second address. Give it the "
                     "address of its machine, or upgrade it."),
            {member->baseName()});
    if (isKnown == deploy::Tristate::Unknown)
        draft.warn(
            I18n::tr("Alertmanager gets a second --web.listen-address. Releases before 0.25 do not start with it."));
    return {};
}

/// Returns the external URL of a new server, if that of the first names its own machine or port, and no proxy.
std::optional<std::string> findOwnExternalUrl(const PairDraft& draft, const PairMember& sibling)
{
    const PairMember first = draft.first(sibling->kind);
    const auto portOf = [](const PairMember& member) {
        const std::uint16_t web = lint::webPortOf(*member.server);
        const auto published = std::ranges::find(member->publishedPorts, web, &deploy::PublishedPort::port);
        return std::to_string(published == member->publishedPorts.end() ? web : published->hostPort);
    };
    const deploy::SourceValue* flag = sibling->flag("web.external-url");
    if (flag == nullptr || !draft.text(flag->location.file).contains(flag->value)) // it has a variable
        return std::nullopt;
    std::string url = flag->value;
    if (draft.addsMachine())
        replaceAll(url, "//" + first.machineAddress + ":", "//" + sibling.machineAddress + ":");
    else if (std::to_string(lint::parseHostAndPort(exports::authorityOf(url)).port) == portOf(first))
        replaceAll(url, ":" + portOf(first), ":" + portOf(sibling));
    return url == flag->value || locateFlags(first) == locateFlags(sibling) ? std::nullopt : std::optional(url);
}

/// Returns the host at which the other servers reach a socket of `member` that is bound to `boundHost`.
Result<std::string> findHost(const PairPlatform& platform, const PairMember& member, const std::string& boundHost)
{
    const PairDraft& draft = platform.draft();
    std::string out = member.machineAddress;
    if (lint::hasOwnNetwork(*member.server) || member->syntax == deploy::ServerSyntax::Workload) {
        if (out.empty() || draft.hasSecondMachine())
            out = platform.hostNameOf(member);
    } else if (draft.isOnOneMachine()) {
        out = boundHost.empty() ? "127.0.0.1" : boundHost;
    }
    if (out.empty())
        return refuse(
            I18n::tr(
                "The files give %1 no address of its own. Name its machines with --machine, or use a StatefulSet."),
            {member->name});
    return out;
}

Result<std::string> findGossipAddress(const PairPlatform& platform, const PairMember& member)
{
    const auto socket = lint::findGossipSocket(*member.server);
    const auto host =
        member.machineAddress.empty() ? findHost(platform, member, socket ? socket->host : "") : member.machineAddress;
    HALAB_TRY(host);
    return formatAddress(*host, socket ? socket->port : 9094);
}

std::vector<FlagChange> planGossipSocket(const PairMember& member, const std::string& address)
{
    const auto socket = lint::findGossipSocket(*member.server);
    const bool isOnMachineNetwork =
        !lint::hasOwnNetwork(*member.server) && member->syntax != deploy::ServerSyntax::Workload;
    const bool hasRemotePeer = !member.machineAddress.empty();
    // At boot, the machine may not have its address yet. So a server that listens everywhere goes on doing that.
    const bool keepsAllAddresses =
        hasRemotePeer && socket && socket->host.empty() && lint::listSockets(*member.server).front().host.empty();
    const bool bindsAddress = isOnMachineNetwork && !keepsAllAddresses,
               hasFlag = member->flag("cluster.listen-address") != nullptr;
    std::vector<FlagChange> out;
    if (bindsAddress && (hasRemotePeer || !socket || !hasFlag))
        out.push_back({"cluster.listen-address", address});
    else if (!bindsAddress && (!socket || lint::isLoopback(socket->host) || (isOnMachineNetwork && !hasFlag)))
        out.push_back({"cluster.listen-address", formatAddress("0.0.0.0", socket ? socket->port : 9094)});
    const deploy::SourceValue* advertised = member->flag("cluster.advertise-address");
    if (bindsAddress ? advertised != nullptr : hasRemotePeer)
        out.push_back({"cluster.advertise-address", address});
    else if (advertised != nullptr && advertised->known && !advertised->value.empty()) // a fixed one cannot suit both
        out.push_back({"cluster.advertise-address", ""});
    return out;
}

} // namespace

Status changeFlags(
    PairPlatform& platform, const PairMember& member, const std::vector<FlagChange>& changes, const std::string& reason)
{
    PairDraft& draft = platform.draft();
    deploy::DeployedServer server;
    server.flags = member->flags;
    edit::FileTexts texts;
    for (deploy::ServerFlag& flag : server.flags) {
        SourceLocation& location = flag.value.location;
        location.line = draft.currentLine(location);
        texts.try_emplace(location.file, draft.text(location.file));
    }
    std::vector<std::string> added;
    for (const FlagChange& change : changes) {
        const std::string argument = "--" + change.name + "=" + change.value;
        if (deploy::hasArgument(server, argument))
            continue;
        if (!member->areFlagsKnown)
            return refuseAt(draft.locateInOriginal(draft.first(member->kind)->location),
                I18n::tr("The files do not show all flags of %1. A script, a variable or its image may add some."),
                {lint::kindName(member->kind, 1)});
        const auto old = std::ranges::find(server.flags, change.name, &deploy::ServerFlag::name);
        if (change.isRepeatable || old == server.flags.end())
            added.push_back(argument);
        else if (deploy::replaceArgument(texts, *old, argument))
            old->value.value = change.value;
        else
            return refuseToChange(old->value.location.file);
    }
    while (!added.empty() && deploy::addArgument(texts, server, added.back())) // each goes before the previous one
        added.pop_back();
    for (auto& [file, text] : texts)
        draft.write(file, std::move(text), reason);
    return added.empty() ? Status() : platform.addFirstArguments(member, added, reason);
}

Status separateSiblings(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    const auto gossipPort = chooseFreeGossipPort(draft);
    for (const PairMember& member : draft.members()) {
        if (draft.members(member->kind).size() < 2 || isManaged(member) ||
            member->syntax == deploy::ServerSyntax::Workload)
            continue;
        auto changes = lint::hasOwnNetwork(*member.server) ? std::vector<FlagChange>() : planListeners(draft, member);
        if (std::ranges::any_of(changes, &FlagChange::isRepeatable))
            HALAB_TRY(checkSecondListener(draft, member));
        if (gossipPort && member->kind == ServerKind::Alertmanager)
            changes.push_back({"cluster.listen-address", formatAddress("0.0.0.0", *gossipPort)});
        const deploy::ServerStorage& data = member->storage;
        const bool maySharePath = data.path.empty() && !lint::isContainer(*member.server);
        if (member.isNew &&
            (maySharePath || (!data.identity.empty() && data.identity == draft.first(member->kind)->storage.identity)))
            changes.push_back({member->kind == ServerKind::Prometheus ? "storage.tsdb.path" : "storage.path",
                platform.chooseDataFolder(member)});
        HALAB_TRY(
            changeFlags(platform, member, changes, I18n::tr("Each server needs its own address and its own data.")));
    }
    return {};
}

Status separateExternalUrls(PairPlatform& platform)
{
    for (const PairMember& member : platform.draft().members())
        if (const auto url = member.isNew && !member->machine.empty() && !isManaged(member)
                ? findOwnExternalUrl(platform.draft(), member)
                : std::nullopt)
            HALAB_TRY(changeFlags(platform, member, {{"web.external-url", *url}}, describeSibling()));
    return {};
}

Status connectGossip(PairPlatform& platform)
{
    const auto members = platform.draft().members(ServerKind::Alertmanager);
    std::set<SourceLocation> edited;
    for (const PairMember& member : members) {
        if (members.size() < 2 || isManaged(member) || !edited.insert(locateFlags(member)).second)
            continue;
        const auto own = findGossipAddress(platform, member);
        HALAB_TRY(own);
        auto changes = planGossipSocket(member, *own);
        const bool areFlagsShared = std::ranges::count(members, locateFlags(member), locateFlags) > 1;
        if (areFlagsShared && !member.machineAddress.empty()) // each needs its own address
            return refuseToChange(locateFlags(member).file);
        for (const PairMember& peer : members) {
            const auto reachesPeer = [&](const deploy::SourceValue* flag) {
                const auto resolved = platform.draft().resolve(member, flag->value);
                return resolved.reach == lint::AddressReach::GossipSocket && resolved.includes(*peer.server);
            };
            if ((peer.server == member.server && !areFlagsShared) ||
                std::ranges::any_of(member->flagsNamed("cluster.peer"), reachesPeer))
                continue;
            const auto address = findGossipAddress(platform, peer);
            HALAB_TRY(address);
            changes.push_back({"cluster.peer", *address, true});
        }
        HALAB_TRY(changeFlags(
            platform, member, changes, I18n::tr("The Alertmanagers share their silences, and what they have sent.")));
    }
    return {};
}

Result<std::string> findWebAddress(const PairPlatform& platform, const PairMember& member)
{
    const lint::ServerSocket web = lint::listSockets(*member.server).front();
    if (listensOnlyLocally(member) && (lint::hasOwnNetwork(*member.server) || !platform.draft().isOnOneMachine()))
        return refuse(I18n::tr("%1 listens only on localhost."), {member->baseName()});
    const auto host = findHost(platform, member, web.host);
    HALAB_TRY(host);
    return formatAddress(*host, web.port);
}

} // namespace halab::pairing
