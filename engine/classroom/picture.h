#pragma once

// A student's lab as the teacher may look at it: what the picture needs, and no more. It is sent only while somebody
// looks. Kinds and states go by their names (exercise/snapshot.h), so that versions understand each other.

#include "base/json.h"

#include <string>
#include <vector>

namespace halab::classroom {

// Of what either end accepts.
inline constexpr std::size_t pictureNodesMax = 40, pictureLinksMax = 240, pictureChecksMax = 12;
inline constexpr std::size_t pictureNameBytesMax = 80, pictureTextBytesMax = 160;

struct PictureNode {
    std::string name = {};
    std::string kind = {}; ///< "alertmanager"
    std::string state = {}; ///< "running"
    std::string about = {}; ///< "ready, 2 of 2 peers"
    std::string badge = {}, badgeKind = {};
    int position = -1; ///< of an Alertmanager in its cluster

    bool operator==(const PictureNode&) const = default;
};

struct PictureLink {
    int from = 0, to = 0; ///< places among the nodes
    std::string layer = {}; ///< "alert"
    bool isBusy = false; ///< something went there in the last seconds
    bool isCut = false, isBad = false;
    std::string fault = {}; ///< "cut by you, 00:24"

    bool operator==(const PictureLink&) const = default;
};

/// Of the step where the student is.
struct PictureCheck {
    std::string title = {};
    std::string verdict = {}; ///< "pass"
    std::string text = {}; ///< what it says now

    bool operator==(const PictureCheck&) const = default;
};

struct Picture {
    int seconds = 0; ///< of the lab's time
    bool isPaused = false;
    std::string said = {}; ///< the lab's last sentence
    std::vector<PictureNode> nodes = {}; ///< none: no lab is open
    std::vector<PictureLink> links = {};
    std::vector<PictureCheck> checks = {};

    bool operator==(const Picture&) const = default;
};

void write(json::Writer& out, const Picture& picture);
/// Bounded as all messages are; a link without its nodes is left out.
Picture pictureFrom(const json::Value& value);

} // namespace halab::classroom
