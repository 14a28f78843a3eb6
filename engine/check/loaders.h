#pragma once

// The nodes' own loaders, asked about a text as the release that a server runs. Where that is none of ours, the ones
// before and after it are asked, or all of them, and only what they agree on counts.

#include "deploy/deployment.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::deploy::lint {

enum class Loads { Configuration, Jobs, Rules, RuleResource, Template };

/// One thing that a loader refuses.
struct Complaint {
    int line = 0, column = 0; ///< in the text; 0 = not told
    std::string words; ///< the original's, without file and line
    std::string unknownKey = {};
};

class Loader {
public:
    /// `configuration`: the text of the server's main file, from which its other files inherit.
    Loader(const Server& server, const std::string& configuration);

    std::vector<Complaint> complaintsAbout(const std::string& text, Loads loads) const;

    /// The server may run a release that knows more than all of ours.
    bool mayBeNewer() const { return m_mayBeNewer; }
    /// The release whose words the complaints have: "3.5".
    std::string speaker() const;
    /// Equal for two loaders that say the same.
    std::string identity() const;

private:
    Status load(const std::string& text, Loads loads, int release) const;
    bool hasFeature(std::string_view name) const;

    const Server& m_server;
    const std::string& m_configuration;
    std::vector<int> m_releases; ///< as in base/release_flag.h; the first one speaks
    bool m_mayBeNewer = false;
};

} // namespace halab::deploy::lint
