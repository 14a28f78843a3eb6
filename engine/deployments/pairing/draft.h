#pragma once

// The user's files while they become a pair. Each step edits the texts, and asks the readers what they now deploy.

#include "base/i18n.h"
#include "deploy/editing/yaml_place.h"
#include "lint/network/address_resolver.h"
#include "pairing/pair.h"

#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace halab::pairing {

using deploy::appendItems, deploy::prependItems, deploy::refuseToChange, deploy::setValue;
using deploy::ServerKind, deploy::YamlChange, deploy::YamlPlace;
using edit::operator/;

/// A Prometheus or an Alertmanager of the pair. Valid until PairDraft::reread().
struct PairMember {
    const deploy::DeployedServer* server = nullptr;
    bool isNew = false;
    bool isOnSecondMachine = false; ///< True if this patch, or an earlier one, has put it there.
    std::string machineAddress = {}; ///< Empty on a single machine, in Kubernetes, and if it is unknown.

    const deploy::DeployedServer* operator->() const { return server; }
};

/// Returns the error that says why there is no patch.
std::unexpected<Error> refuse(const std::string& pattern, std::initializer_list<std::string_view> values = {});
/// Like refuse(), for the setting at `where`.
std::unexpected<Error> refuseAt(
    const SourceLocation& where, const std::string& pattern, std::initializer_list<std::string_view> values = {});

/// Like refuse(), for a fault that the user must repair first. Lines to add by hand would not help then.
std::unexpected<Error> refuseInput(
    const SourceLocation& where, const std::string& pattern, std::initializer_list<std::string_view> values = {});

std::string formatAddress(const std::string& host, std::uint16_t port);
/// Returns `name` with the first of "-2", "-3" and so on that is not taken.
std::string nameSibling(const std::string& name, const std::function<bool(const std::string&)>& isTaken);

class PairDraft {
public:
    /// `input` must outlive this object. `selected` is the deployment of `input` to change.
    PairDraft(const deploy::DeploymentInput& input, const deploy::Deployment& selected, PairOptions options);

    const PairOptions& options() const { return m_options; }
    /// Returns true if the new servers go to a second machine.
    bool addsMachine() const { return m_addsMachine; }
    /// Returns true if this patch, or an earlier one, has added a second machine. options() then has both addresses.
    bool hasSecondMachine() const { return m_addsMachine || m_hadSecondMachine; }
    bool isOnOneMachine() const;

    const deploy::DeploymentInput& original() const { return m_original; }
    /// Returns the files as they were last read. Source locations refer to these.
    const deploy::DeploymentInput& input() const { return m_input ? *m_input : m_original; }
    /// Returns the servers of a kind, with the existing ones first.
    std::vector<PairMember> members(ServerKind kind) const;
    const std::vector<PairMember>& members() const { return m_members; }
    PairMember first(ServerKind kind) const { return members(kind).front(); }
    /// Resolves an address to a server of any kind.
    lint::ResolvedAddress resolve(const PairMember& from, const std::string& address) const;
    /// Returns the first port from `port` on that no known program uses on the first machine, and reserves it.
    std::uint16_t claimPort(std::uint16_t port);
    /// Reads the edited files.
    void reread();

    bool exists(const std::string& file) const;
    const std::string& text(const std::string& file) const;
    void write(const std::string& file, std::string text, const std::string& reason);
    using Checkpoint = std::pair<edit::FileTexts, LineReasons>;
    Checkpoint checkpoint() const { return {m_result.files, m_result.reasons}; }
    /// Takes back all edits since `checkpoint`, and reads the files again.
    void restore(Checkpoint checkpoint);
    /// Returns the line to which the edits since the last reading have moved `location`.
    int currentLine(const SourceLocation& location) const;
    /// Returns the line of the user's file that has become `location` in input(), for a message.
    SourceLocation locateInOriginal(const SourceLocation& location) const;

    Result<YamlPlace> placeOf(const SourceLocation& location) const;
    /// Returns the place of the document's root, which must have `key`. Fails if a chart or an operator generates it.
    Result<YamlPlace> placeOf(const deploy::SourceDocument& document, std::string_view key) const;
    /// Returns the places of the main configuration files, each with the first server that reads it.
    Result<std::map<YamlPlace, PairMember>> configurations(ServerKind kind) const;
    /// Returns the current node at `place`, or a null node.
    yaml::Node read(const YamlPlace& place) const;
    Status edit(const YamlPlace& place, const std::string& reason, const YamlChange& change);
    Status append(const YamlPlace& list, const std::string& items, const std::string& reason);
    Status set(const YamlPlace& scalar, const std::string& value, const std::string& reason);

    PairResult& result() { return m_result; }
    void warn(const std::string& pattern, std::initializer_list<std::string_view> values = {});
    void note(const std::string& pattern, std::initializer_list<std::string_view> values = {});
    void reportSingle(const std::string& pattern, std::initializer_list<std::string_view> values = {});

private:
    using ServerKey = std::tuple<ServerKind, std::string, std::string>;
    static ServerKey keyOf(const deploy::DeployedServer& server);
    void findMembers();

    const deploy::DeploymentInput& m_original;
    PairOptions m_options;
    std::unique_ptr<deploy::DeploymentInput> m_input;
    std::unique_ptr<lint::AddressResolver> m_addresses;
    std::set<std::string> m_sites;
    std::set<ServerKey> m_selected, m_unselected;
    std::vector<PairMember> m_members;
    std::set<std::uint16_t> m_takenPorts;
    bool m_addsMachine = false;
    bool m_hadSecondMachine = false;
    bool m_isEdited = false;
    PairResult m_result;
};

} // namespace halab::pairing
