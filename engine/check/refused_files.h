#pragma once

// What a server refuses in its files, at the places of the user's. A placeholder, or a key that a later release may
// know, is no certain refusal: it is set aside, and the rest of the file is read again.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::deploy::lint {

struct Refusal {
    enum class Doubt {
        None,
        Placeholder, ///< somebody may fill it in
        LaterRelease, ///< may know the key or the function
        AddedLater, ///< a wrapper, or further values of a chart, may add what is missing
    };

    const Server* server = nullptr;
    Place place;
    std::string words; ///< the original's
    std::string speaker; ///< the release that says them: "0.28"
    bool isAboutKeys = false; ///< one is unknown, or two exclude each other
    bool isOfResource = false; ///< an operator reads it, not the server
    Doubt doubt = Doubt::None;
};

/// Of each file that the servers load; once where several of one release share it.
std::vector<Refusal> refusalsIn(const Deployment& deployment);

} // namespace halab::deploy::lint
