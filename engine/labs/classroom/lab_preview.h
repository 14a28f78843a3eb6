#pragma once

// A summary of a student's lab with just enough data for the teacher's topology view. It is sent only while the teacher
// is watching. Kinds and states are sent by name (see exercise/snapshot.h).

#include "base/json.h"

#include <string>
#include <vector>

namespace halab::classroom {

// Size limits that both sides enforce.
inline constexpr std::size_t previewNodesMax = 40, previewLinksMax = 240, previewChecksMax = 12;
inline constexpr std::size_t previewNameBytesMax = 80, previewTextBytesMax = 160;

struct PreviewNode {
    std::string name = {};
    std::string kind = {}; ///< The kind of node, such as "alertmanager".
    std::string state = {}; ///< The name of the node's lifecycle state, such as "running".
    std::string statusText = {}; ///< The node's status line, such as "ready, 2 of 2 peers".
    /// The short label on the node's card, and its category, such as "notification".
    std::string badge = {}, badgeKind = {};
    int position = -1; ///< an Alertmanager's position in its cluster; -1 if it has none
    /// The members that an Alertmanager sees, and those that it should see.
    int members = 0, membersExpected = 0;
    int notificationsSent = 0;

    bool operator==(const PreviewNode&) const = default;
};

struct PreviewLink {
    int from = 0, to = 0; ///< The nodes at the two ends of the link, as indices into LabPreview::nodes.
    std::string layer = {}; ///< the kind of traffic, such as "alert"
    bool isBusy = false; ///< the link carried traffic in the last few seconds
    bool isCut = false, isDegraded = false;
    std::string faultText = {}; ///< Describes the link's fault for display, such as "cut by you, 00:24".
    bool areNotPeers = false; ///< For a gossip link: neither end lists the other as a peer.

    bool operator==(const PreviewLink&) const = default;
};

/// The status of one check (pass condition) of a student's current step, as shown in the preview of the student's lab.
struct PreviewCheck {
    std::string title = {};
    std::string verdict = {}; ///< The name of the check's current result, such as "pass".
    std::string text = {}; ///< the check's current status message

    bool operator==(const PreviewCheck&) const = default;
};

struct LabPreview {
    int elapsedSeconds = 0; ///< How long the lab has been running, measured on the lab's own clock.
    bool isPaused = false;
    std::string lastMessage = {}; ///< the latest message that the lab has shown
    std::vector<PreviewNode> nodes = {}; ///< The nodes of the student's lab. Empty if no lab is open.
    std::vector<PreviewLink> links = {};
    std::vector<PreviewCheck> checks = {};

    bool operator==(const LabPreview&) const = default;
};

void writeJson(json::Writer& out, const LabPreview& preview);
/// Parses the preview of a student's lab that is sent to the teacher. Truncates texts and lists that exceed the size
/// limits. Drops links that refer to a missing node.
LabPreview parseLabPreview(const json::Value& value);

} // namespace halab::classroom
