#include "pairing/draft.h"

#include "base/append_unique.h"
#include "base/edit/line_diff.h"
#include "deploy/setups.h"
#include "host/address.h"
#include "lint/network/one_sided_addresses.h"
#include "lint/sockets.h"
#include "pairing/input_checks.h"
#include "pairing/second_machine.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::pairing {

std::unexpected<Error> refuse(const std::string& pattern, std::initializer_list<std::string_view> values)
{
    return fail(ErrorKind::Unsupported, formatText(pattern, values));
}

std::unexpected<Error> refuseInput(
    const SourceLocation& where, const std::string& pattern, std::initializer_list<std::string_view> values)
{
    auto out = refuseAt(where, pattern, values);
    out.error().kind = ErrorKind::InvalidInput;
    return out;
}

std::unexpected<Error> refuseAt(
    const SourceLocation& where, const std::string& pattern, std::initializer_list<std::string_view> values)
{
    return std::unexpected(Error{.kind = ErrorKind::Unsupported,
        .message = formatText(pattern, values),
        .file = where.file,
        .line = where.line});
}

std::string formatAddress(const std::string& host, std::uint16_t port)
{
    return Endpoint{.host = host, .port = port}.toString();
}

std::string nameSibling(const std::string& name, const std::function<bool(const std::string&)>& isTaken)
{
    const std::string stem = name.substr(0, name.size() - (name.ends_with("-1") ? 2 : 0));
    for (int number = 2;; ++number)
        if (std::string out = stem + "-" + std::to_string(number); !isTaken(out))
            return out;
}

PairDraft::PairDraft(const deploy::DeploymentInput& input, const deploy::Deployment& selected, PairOptions options)
    : m_original(input)
    , m_options(std::move(options))
{
    if (auto machines = findPairedMachines(input, selected); !machines.empty()) {
        m_options.machines = std::move(machines);
        m_hadSecondMachine = true;
    }
    const auto isSingle = [&](ServerKind kind) { return selected.serversOfKind(kind).size() == 1; };
    m_addsMachine = !m_options.machines.empty() && std::ranges::any_of(m_options.kinds, isSingle);
    for (const deploy::DeployedServer& server : selected.servers) {
        for (const deploy::PublishedPort& port : server.publishedPorts)
            m_takenPorts.insert(port.hostPort);
        if (server.kind == ServerKind::Other)
            continue;
        m_sites.insert(server.site);
        m_selected.insert(keyOf(server));
        for (const lint::ServerSocket& socket : lint::listSockets(server))
            m_takenPorts.insert(socket.port);
        if (server.prometheus)
            for (const deploy::ScrapeJob& job : server.prometheus->jobs)
                for (const deploy::SourceValue& target : job.targets.staticTargets)
                    m_takenPorts.insert(lint::parseHostAndPort(target.value).port);
    }
    m_takenPorts.insert(9094); // gossip may be off so far
    for (const deploy::DeployedServer& server : input.deployment.servers)
        if (!m_selected.contains(keyOf(server)))
            m_unselected.insert(keyOf(server));
    findMembers();
}

PairDraft::ServerKey PairDraft::keyOf(const deploy::DeployedServer& server)
{
    // The name of a unit's server follows its addresses.
    return {server.kind, server.location.file, server.syntax == deploy::ServerSyntax::Other ? "" : server.baseName()};
}

void PairDraft::findMembers()
{
    m_addresses = std::make_unique<lint::AddressResolver>(input().deployment);
    m_members.clear();
    for (const deploy::DeployedServer& server : input().deployment.servers)
        if (server.kind != ServerKind::Other && !m_unselected.contains(keyOf(server)) &&
            (m_sites.contains(server.site) || !m_original.files.contains(server.location.file)))
            m_members.push_back({.server = &server, .isNew = !m_selected.contains(keyOf(server))});
    for (PairMember& member : m_members)
        member.isOnSecondMachine =
            member.isNew ? m_addsMachine : m_hadSecondMachine && lint::isMarkedAsSecond(input(), *member.server);
    std::ranges::stable_sort(
        m_members, {}, [](const PairMember& member) { return member.isNew || member.isOnSecondMachine; });
    if (!hasSecondMachine() && isOnOneMachine())
        return;
    std::map<std::string, std::set<std::string>> addresses;
    for (const PairMember& member : m_members)
        addresses[lint::globalMachineKey(*member.server)].merge(lint::machineAddressesOf(*member.server));
    for (PairMember& member : m_members) {
        const auto machine = addresses.find(lint::globalMachineKey(*member.server));
        if (hasSecondMachine())
            member.machineAddress = m_options.machines.at(member.isOnSecondMachine ? 1 : 0);
        else if (machine->second.size() == 1 && !member->machine.empty())
            member.machineAddress = *machine->second.begin();
        else if (addresses.size() == m_options.machines.size())
            member.machineAddress = m_options.machines.at(machine == addresses.begin() ? 0 : 1);
    }
}

bool PairDraft::isOnOneMachine() const
{
    return std::ranges::all_of(m_members, [&](const PairMember& member) {
        return !member->machine.empty() &&
            lint::globalMachineKey(*member.server) == lint::globalMachineKey(*m_members.front().server);
    });
}

std::vector<PairMember> PairDraft::members(ServerKind kind) const
{
    auto out = m_members;
    std::erase_if(out, [&](const PairMember& member) { return member->kind != kind; });
    return out;
}

lint::ResolvedAddress PairDraft::resolve(const PairMember& from, const std::string& address) const
{
    lint::ResolvedAddress out;
    for (const ServerKind kind : {ServerKind::Alertmanager, ServerKind::Prometheus, ServerKind::Other})
        if (out.servers.empty())
            out = m_addresses->resolve(*from.server, {.value = address, .location = {}}, kind);
    return out;
}

std::uint16_t PairDraft::claimPort(std::uint16_t port)
{
    while (!m_takenPorts.insert(port).second && port < UINT16_MAX)
        ++port;
    return port;
}

void PairDraft::reread()
{
    if (!std::exchange(m_isEdited, false))
        return;
    auto texts = m_result.files;
    texts.insert(m_original.files.begin(), m_original.files.end());
    m_addresses.reset();
    m_input = std::make_unique<deploy::DeploymentInput>(deploy::rereadDeployment(m_original, std::move(texts)));
    findMembers();
}

bool PairDraft::exists(const std::string& file) const
{
    return m_result.files.contains(file) || m_original.files.contains(file) || m_original.unread.contains(file);
}

const std::string& PairDraft::text(const std::string& file) const
{
    static const std::string empty;
    for (const edit::FileTexts* texts : {&m_result.files, &m_original.files})
        if (const auto found = texts->find(file); found != texts->end())
            return found->second;
    return empty;
}

void PairDraft::write(const std::string& file, std::string text, const std::string& reason)
{
    if (text == this->text(file))
        return;
    const auto old = edit::splitLines(this->text(file));
    auto& reasons = m_result.reasons[file];
    reasons.resize(old.size());
    for (const edit::DiffHunk& hunk : edit::findHunks(edit::splitLines(text), old)) {
        const auto first = reasons.begin() + hunk.from;
        reasons.insert(reasons.erase(first, first + hunk.originalTo - hunk.originalFrom),
            std::size_t(hunk.to - hunk.from), reason);
    }
    m_result.files[file] = std::move(text);
    m_isEdited = true;
}

void PairDraft::restore(Checkpoint checkpoint)
{
    std::tie(m_result.files, m_result.reasons) = std::move(checkpoint);
    m_isEdited = true;
    reread();
}

int PairDraft::currentLine(const SourceLocation& location) const
{
    const auto read = input().files.find(location.file);
    return read == input().files.end() ? location.line
                                       : edit::followLine(read->second, text(location.file), location.line);
}

SourceLocation PairDraft::locateInOriginal(const SourceLocation& location) const
{
    const auto original = m_original.files.find(location.file), read = input().files.find(location.file);
    const bool hasLine = location.line > 0 && original != m_original.files.end() && read != input().files.end();
    return {
        .file = location.file, .line = hasLine ? edit::followLine(read->second, original->second, location.line) : 0};
}

Result<YamlPlace> PairDraft::placeOf(const SourceLocation& location) const
{
    const auto file = input().files.find(location.file);
    auto found = file == input().files.end() ? std::nullopt : deploy::findPlace(file->second, location);
    if (!found)
        return refuseToChange(location.file);
    return *found;
}

Result<YamlPlace> PairDraft::placeOf(const deploy::SourceDocument& document, std::string_view key) const
{
    const std::string& file = document.location.file;
    auto place = document.root ? placeOf(deploy::locationOf(*document.root, file)) : refuseToChange(file);
    return place && read(*place).find(key) != nullptr ? place : refuseToChange(file);
}

Result<std::map<YamlPlace, PairMember>> PairDraft::configurations(ServerKind kind) const
{
    std::map<YamlPlace, PairMember> out;
    for (const PairMember& member : members(kind)) {
        HALAB_TRY(checkConfigurationWasRead(member));
        const deploy::ServerFile* file = deploy::configurationFile(*member.server);
        const auto place = placeOf(file->document, kind == ServerKind::Prometheus ? "alerting" : "route");
        HALAB_TRY(place);
        out.try_emplace(*place, member);
    }
    return out;
}

yaml::Node PairDraft::read(const YamlPlace& place) const
{
    yaml::Node out;
    (void)editDocumentOf(text(place.file), place, [&](const edit::YamlEditor& editor) {
        const yaml::Node* node = editor.at(place.path);
        if (node == nullptr && !place.path.empty()) // a merge key may bring it
            node = yaml::memberOf(editor.at(place.parent().path), place.path.back());
        out = node == nullptr ? yaml::Node() : *node;
        return Status();
    });
    return out;
}

Status PairDraft::edit(const YamlPlace& place, const std::string& reason, const YamlChange& change)
{
    auto edited = editDocumentOf(text(place.file), place, change);
    HALAB_TRY(edited);
    write(place.file, std::move(*edited), reason);
    return {};
}

Status PairDraft::append(const YamlPlace& list, const std::string& items, const std::string& reason)
{
    return edit(list, reason, [&](edit::YamlEditor& editor) { return appendItems(editor, list.path, items); });
}

Status PairDraft::set(const YamlPlace& scalar, const std::string& value, const std::string& reason)
{
    return edit(scalar, reason, [&](edit::YamlEditor& editor) { return setValue(editor, scalar.path, value); });
}

void PairDraft::warn(const std::string& pattern, std::initializer_list<std::string_view> values)
{
    appendUnique(m_result.warnings, formatText(pattern, values));
}

void PairDraft::note(const std::string& pattern, std::initializer_list<std::string_view> values)
{
    appendUnique(m_result.notes, formatText(pattern, values));
}

void PairDraft::reportSingle(const std::string& pattern, std::initializer_list<std::string_view> values)
{
    appendUnique(m_result.stillSingle, formatText(pattern, values));
}

} // namespace halab::pairing
