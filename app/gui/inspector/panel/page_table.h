#pragma once

// The table of inspector pages. To add a page, add an entry in page_table.cpp. The tabs, the mapping from events to
// pages, and the "opened" checks of exercises all use this table.

#include "exercise/cluster_view.h"
#include "host/trace.h"

#include <QList>
#include <QString>

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

class QWidget;

namespace halab::app {

class InspectorPage;
class LabAccess;

/// What is inspected: a kind of node, or std::nullopt for the whole cluster.
using InspectorSubject = std::optional<lab::NodeKind>;
constexpr InspectorSubject clusterSubject = std::nullopt;

struct InspectorPageEntry {
    /// The page's ID, such as "silences". Exercises use it, for example to wait until "alertmanager-1/silences" is
    /// opened.
    QString id;
    QString title; ///< The tab's label.
    QString description; ///< One sentence for the tab's tooltip.
    /// The node kinds for which the inspector offers this page. An entry of std::nullopt stands for the whole cluster.
    std::vector<InspectorSubject> subjects;
    /// Prefixes of the event kinds that this page has details about. The longest match wins. Gossip events are named by
    /// their payload: "gossip.silence".
    std::vector<std::string_view> eventPrefixes;
    std::function<InspectorPage*(LabAccess&, QWidget* parent)> factory;
    /// Optional. Returns a count to show after the tab's title, such as the number of silences. A count of 0 is not
    /// shown.
    int (*badgeCount)(const lab::NodeView&) = nullptr;
    /// The height that a chart or editor needs, in multiples of the font size. The pane grows to it, and the page
    /// scrolls if there is less. 0 for a list, which accepts any height.
    double heightEm = 0;
    /// True if the page edits a node's files and flags. Such a page is hidden for app nodes, because their flags have
    /// no effect. An app node has the receiver kind, but serves only as a scrape target.
    bool isEditor = false;
    /// The message that replaces the page while the user views a past time of the run. Empty if the page can show past
    /// data.
    QString liveOnlyMessage = {};
    /// The kinds of run in which a page can be offered.
    enum Context : unsigned {
        InLab = 1,
        InWatchedCluster = 2, ///< Real, external servers. A page must not change them, or need a lab's data.
        InOpenIncident = 4, ///< A page must show only what a real server offers.
    };
    unsigned contexts = InLab | InWatchedCluster | InOpenIncident;
};

/// Returns all pages in tab order.
const std::vector<InspectorPageEntry>& inspectorPages();
bool pageAppliesTo(const InspectorPageEntry& page, const InspectorSubject& subject);
/// Returns the inspector page that has details about `event`, or nullptr. Considers only the pages for `subject`, which
/// is a node kind or the whole cluster.
const InspectorPageEntry* pageForEvent(const Event& event, const InspectorSubject& subject);

} // namespace halab::app
