#pragma once

// Machines that are written down apart from each other, each in files of its own, find the others by their addresses:
// those at which a machine publishes ports, that its servers listen at or tell others, and the name of its folder.

#include "deploy/deployment.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

class AddressBook {
public:
    explicit AddressBook(const Deployment& deployment);

    struct Entry {
        const Server* server;
        std::uint16_t port; ///< its own, behind the one that was asked for
    };
    /// Who answers there. Nobody where several machines may be meant.
    std::vector<Entry> at(std::string_view host, std::uint16_t port) const;

    /// Equal for sites of which one speaks of the other's machines.
    std::string_view realmOf(const Server& server) const;

private:
    struct Listed {
        const Server* server;
        std::string machine; ///< of all that are written down
    };

    void joinSites(const Deployment& deployment);

    std::multimap<std::string, Listed, std::less<>> m_servers; ///< by address or name
    std::map<std::string_view, std::string_view> m_realms; ///< by site; a site that is not there is its own
};

} // namespace halab::deploy::lint
