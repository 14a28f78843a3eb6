#pragma once

// A deployment as the rules see it: who stands in for whom, and who is meant by a name. Worked out once.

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

/// Servers of one kind that stand in for each other.
struct Group {
    Kind kind = Kind::Other;
    std::vector<const Server*> servers;
    bool isCounted = true; ///< false: there may be more of them, or fewer
};

/// Who answers at an address.
struct Reach {
    std::vector<const Server*> servers;
    const Front* front = nullptr; ///< what has the name, if it is no server
    std::uint16_t port = 0; ///< at the servers; 0 = none is written
    bool isKnown = true; ///< false: it may be somebody who is not in the files

    bool isNobody() const { return isKnown && servers.empty() && front == nullptr; }
    bool includes(const Server& server) const;
    /// Whether it leads out of the files in which that server is written down.
    bool leavesSiteOf(const Server& server) const;
};

class View {
public:
    explicit View(const Reading& reading);

    const Deployment& deployment() const { return m_reading.deployment; }
    const std::vector<Group>& groups() const { return m_groups; }
    const Group& groupOf(const Server& server) const;
    const Resource* resourceOf(const Server& server) const;
    /// Null if it is not understood: a newer function, a template.
    const promql::Expr* expressionOf(const AlertRule& alert) const;
    /// What the servers refuse in their files.
    const std::vector<Refusal>& refusals() const;

    /// Who is meant by "alertmanager-1:9093" in the configuration or the flags of a server. Where several have the
    /// name, those of the wanted kind.
    Reach reach(const Server& from, const Text& address, Kind wanted) const;
    /// Whether it is certain that nothing answers at a host and port that lead to this server.
    bool isClosed(const Server& server, const std::string& host, std::uint16_t port) const;
    /// Whether an address that is not known may be that server's: by its port.
    static bool mayMean(const Reach& reach, const Server& server);

    const edit::SourceFiles& files() const { return m_files; }

private:
    using Name = std::pair<std::string_view, std::string_view>; ///< site and name

    void findGroups();
    Reach reachFromHome(const Server& from, std::string_view host, std::uint16_t port, Kind wanted) const;
    Reach throughFront(const Server& from, std::string_view host, std::uint16_t port, Kind wanted) const;
    /// Whether a name that no server of a site has may still be somebody's who is not in the files.
    bool mayBeSomebody(const std::string& site, const std::string& host) const;
    /// "alertmanager-0" alone: pods have names below a Service, and the files show one that leads to it.
    bool isNameOfPod(const std::string& site, const std::string& host) const;

    const Reading& m_reading;
    edit::SourceFiles m_files{m_reading.files};
    AddressBook m_addresses; ///< of machines beyond a server's own site
    std::multimap<Name, const Server*> m_servers; ///< by their names
    std::multimap<Name, const Front*> m_fronts;
    std::map<std::string_view, const Server*> m_serversByName;
    std::multimap<std::string_view, const Server*> m_serversBySite;
    std::map<Name, const Resource*> m_resources;
    mutable std::map<std::pair<std::string, std::string>, bool> m_mayBeSomebody; ///< each name is looked for once
    std::vector<Group> m_groups;
    std::map<const Server*, std::size_t> m_groupOf;
    mutable std::map<std::string, promql::ExprPtr, std::less<>> m_expressions; ///< each text is parsed once
    mutable std::optional<std::vector<Refusal>> m_refusals; ///< each file is loaded once
};

} // namespace halab::deploy::lint
