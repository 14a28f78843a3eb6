#pragma once

// A summary of a student's lab with just enough data for the teacher's topology view. It is sent only while the teacher
// is watching. Kinds and states are sent by name (see exercise/snapshot.h), so that different versions are compatible.

#include "base/json.h"

#include <string>
#include <vector>

namespace halab::classroom {

// Size limits that both sides enforce.
inline constexpr std::size_t pictureNodesMax = 40, pictureLinksMax = 240, pictureChecksMax = 12;
inline constexpr std::size_t pictureNameBytesMax = 80, pictureTextBytesMax = 160;

struct PictureNode {
    std::string name = {};
    std::string kind = {}; ///< "alertmanager"
    std::string state = {}; ///< "running"
    std::string about = {}; ///< "ready, 2 of 2 peers"
    /// The short label on the node's card, and its category, such as "notification".
    std::string badge = {}, badgeKind = {};
    int position = -1; ///< an Alertmanager's position in its cluster; -1 if it has none

    bool operator==(const PictureNode&) const = default;
};

struct PictureLink {
    int from = 0, to = 0; ///< indices into LabPreview::nodes
    std::string layer = {}; ///< the kind of traffic, such as "alert"
    bool isBusy = false; ///< the link carried traffic in the last few seconds
    bool isCut = false, isBad = false;
    std::string fault = {}; ///< "cut by you, 00:24"

    bool operator==(const PictureLink&) const = default;
};

/// A check of the student's current step.
struct PictureCheck {
    std::string title = {};
    std::string verdict = {}; ///< "pass"
    std::string text = {}; ///< the check's current status message

    bool operator==(const PictureCheck&) const = default;
};

struct Picture {
    int seconds = 0; ///< in lab time
    bool isPaused = false;
    std::string said = {}; ///< the latest message that the lab has shown
    std::vector<PictureNode> nodes = {}; ///< empty if no lab is open
    std::vector<PictureLink> links = {};
    std::vector<PictureCheck> checks = {};

    bool operator==(const Picture&) const = default;
};

void write(json::Writer& out, const Picture& picture);
/// Parses a preview and applies the size limits. Drops links whose nodes are missing.
Picture pictureFrom(const json::Value& value);

} // namespace halab::classroom
