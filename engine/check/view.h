#pragma once

// An indexed view of a deployment for lint rules. It groups servers into replicas, resolves addresses to servers, and
// caches parsed expressions.

#include "check/address_book.h"
#include "check/finding.h"
#include "check/refused_files.h"
#include "deploy/sources/source.h"
#include "promql/ast.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::deploy::lint {

/// Servers of one kind that are replicas of each other.
struct Group {
    Kind kind = Kind::Other;
    std::vector<const Server*> servers;
    bool isCounted = true; ///< false if the real number of replicas may differ
};

/// The servers that an address leads to.
struct Reach {
    std::vector<const Server*> servers;
    const Front* front = nullptr; ///< the Service or proxy that owns the name, or nullptr
    std::uint16_t port = 0; ///< the servers' own port, after port mapping; 0 if the address has none
    bool isKnown = true; ///< false if the address may belong to a host that the files do not define

    bool isNobody() const { return isKnown && servers.empty() && front == nullptr; }
    bool includes(const Server& server) const;
    /// Returns true if the address leads neither to a frontend nor to a server in the site of `server`.
    bool leavesSiteOf(const Server& server) const;
};

class View {
public:
    explicit View(const Reading& reading);

    const Deployment& deployment() const { return m_reading.deployment; }
    const std::vector<Group>& groups() const { return m_groups; }
    const Group& groupOf(const Server& server) const;
    /// Returns the resource that creates the server, such as its StatefulSet, or nullptr.
    const Resource* resourceOf(const Server& server) const;
    /// Returns the alert's parsed expression, or nullptr if it cannot be parsed, for example because of a newer
    /// function or a template.
    const promql::Expr* expressionOf(const AlertRule& alert) const;
    /// Returns the errors that the servers would report when loading their files.
    const std::vector<Refusal>& refusals() const;

    /// Resolves an address such as "alertmanager-1:9093" from the configuration or flags of the server `from`. If
    /// several servers share the name, selects those of `wantedKind`.
    Reach reach(const Server& from, const Text& address, Kind wanted) const;
    /// Returns true if the server certainly does not listen at this host and port.
    bool isClosed(const Server& server, const std::string& host, std::uint16_t port) const;
    /// Returns true if the address could not be resolved but has a port that fits the server.
    static bool mayMean(const Reach& reach, const Server& server);

    const edit::SourceFiles& files() const { return m_files; }

private:
    using Name = std::pair<std::string_view, std::string_view>;

    void findGroups();
    Reach reachFromHome(const Server& from, std::string_view host, std::uint16_t port, Kind wanted) const;
    Reach throughFront(const Server& from, std::string_view host, std::uint16_t port, Kind wanted) const;
    /// Returns true if a name that no server of the site has may belong to a host outside the files.
    bool mayBeSomebody(const std::string& site, const std::string& host) const;
    /// Returns true for an unqualified pod name such as "alertmanager-0" if the files show a Service for that pod. Such
    /// a name resolves only with the Service's name appended.
    bool isNameOfPod(const std::string& site, const std::string& host) const;

    const Reading& m_reading;
    edit::SourceFiles m_files{m_reading.files};
    AddressBook m_addresses; ///< resolves the addresses of machines in other sites
    std::multimap<Name, const Server*> m_servers;
    std::multimap<Name, const Front*> m_fronts;
    std::map<std::string_view, const Server*> m_serversByName;
    std::multimap<std::string_view, const Server*> m_serversBySite;
    std::map<Name, const Resource*> m_resources;
    /// results of mayBeExternalHost(), by site and host
    mutable std::map<std::pair<std::string, std::string>, bool> m_mayBeSomebody;
    std::vector<Group> m_groups;
    std::map<const Server*, std::size_t> m_groupOf;
    mutable std::map<std::string, promql::ExprPtr, std::less<>> m_expressions; ///< parse cache, by expression text
    mutable std::optional<std::vector<Refusal>> m_refusals; ///< computed on first use
};

} // namespace halab::deploy::lint
