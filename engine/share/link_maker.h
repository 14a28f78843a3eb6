#pragma once

// Makes a link of a draft (link_lab.h): removes the secrets, and plays what is left, as whoever opens it will.

#include "share/link_player.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::links {

struct MadeLink {
    Link link;
    std::string fragment = {};
    std::string title = {}; ///< of its lab
    std::vector<std::string> removed = {}; ///< a line each, without the secrets
    bool departs = false; ///< its run was seen to go another way than that of the draft
};

/// It belongs to the thread that calls advance() first.
class LinkMaker {
public:
    /// An exercise that is in `labsFolder` as it is in the draft goes by its name.
    LinkMaker(Link draft, std::string labsFolder);

    /// As LinkPlayer::advance().
    std::optional<Result<MadeLink>> advance();
    double done() const;

private:
    Status begin();
    void take(const Arrival& arrival);
    bool tryWithoutLooks();

    MadeLink m_made;
    std::string m_labsFolder;
    std::unique_ptr<LinkPlayer> m_player;
    bool m_isSecondRun = false;
};

/// A request that only reads, or its end.
bool isLook(const lab::journal::Entry& entry);

} // namespace halab::links
