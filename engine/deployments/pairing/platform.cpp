#include "pairing/platform.h"

#include "base/text.h"
#include "deploy/image_user.h"
#include "export/plan.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::pairing {

std::string PairPlatform::sharePort(std::uint16_t port)
{
    return *m_sharedAddresses.insert(formatAddress(m_draft.options().machines.front(), port)).first;
}

Result<std::string> PairPlatform::shareAddress(const PairMember& first, const std::string& address)
{
    const auto [host, port] = lint::parseHostAndPort(address);
    const bool isLocal = (lint::isLoopback(host) || host == "0.0.0.0") && !lint::hasOwnNetwork(*first.server);
    if (isLocal ? port == lint::webPortOf(*first.server) : host != first.machineAddress)
        return address;
    const std::string shared = sharePort(port == 0 ? 80 : port);
    return isLocal ? shared : address;
}

Result<std::unique_ptr<PairPlatform>> choosePlatform(PairDraft& draft)
{
    const auto makerOf = [](const PairMember& member) {
        return member->syntax == deploy::ServerSyntax::Compose ? makeComposePlatform
            : member->syntax == deploy::ServerSyntax::Other    ? makeSystemdPlatform
                                                               : makeKubernetesPlatform;
    };
    const auto maker = makerOf(draft.members().front());
    if (std::ranges::count(draft.members(), maker, makerOf) != std::ssize(draft.members()))
        return refuse(I18n::tr(
            "Prometheus and Alertmanager are not deployed together, so HA Lab cannot tell how they reach each other."));
    return maker(draft);
}

bool isManaged(const PairMember& member)
{
    using enum deploy::ServerSyntax;
    return member->syntax != Other && member->syntax != Compose && member->syntax != Workload;
}

bool acceptsSignal(const PairMember& member)
{
    return member->isMainProcess && !deploy::isDistrolessImage(member->image);
}

bool losesDataInRestart(const PairMember& member)
{
    return member->storage.outlivesServer == deploy::Tristate::No && !member->storage.isAnonymousVolume;
}

std::string formatArgumentItems(const PairMember& member, const std::vector<std::string>& arguments)
{
    const auto isWritten = [](const deploy::ServerFlag& flag) {
        return flag.value.origin() != deploy::ValueOrigin::Default;
    };
    const std::string program = exports::programName(member->kind);
    std::string out;
    if (std::ranges::none_of(member->flags, isWritten))
        out = "- --config.file=/etc/" + program + "/" + program + ".yml\n- --storage." +
            (member->kind == ServerKind::Prometheus ? "tsdb." : "") + "path=/" + program + "\n";
    for (const std::string& argument : arguments)
        out += "- " + argument + "\n";
    return out;
}

std::string describeSingleWriter()
{
    return I18n::tr("Only the first Prometheus uses remote write, so that your store gets each sample once.");
}

std::unexpected<Error> refuseSecondWriter()
{
    return refuse(I18n::tr("A second Prometheus would write each sample to your remote store again. Give it a "
                           "configuration without remote write."));
}

std::string findOwnWebAddress(const PairMember& member)
{
    const lint::ServerSocket web = lint::listSockets(*member.server).front();
    return formatAddress(web.host.empty() ? "127.0.0.1" : web.host, web.port) + lint::webPathOf(*member.server);
}

std::string describeSibling() { return I18n::tr("A second server like the first, with data of its own."); }

} // namespace halab::pairing
